package io.setkeeper.restore.collection;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.Procedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import io.setkeeper.repository.collection.WorkerProtocol;
import io.setkeeper.restore.common.RestoreLogs;
import io.setkeeper.restore.common.RestoringContainer;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.RestoreStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The Kubernetes objects of a collection restore that has begun. */
public record CollectionWorker(Kube kube, RestoreState state) {
  /** The state's detail with the value of {@code --to}. */
  static final String TO = "to";

  /** The detail with the {@link CollectionSelection}. */
  static final String SELECTION = "selection";

  /**
   * The detail with the last line of a finished worker. It is stored before the worker is deleted.
   */
  static final String RESULT = "result";

  /** Whether the worker has renamed a collection. It is stored with the result. */
  static final String RENAMED = "renamed";

  /**
   * The removal of a restore that another command began.
   *
   * @param live empty if the deployment is gone
   */
  public record Removal(CollectionWorker worker, Optional<LiveCollections> live)
      implements Procedure<CollectionName> {
    @Override
    public CollectionName read() {
      return worker.temporary();
    }

    @Override
    public Plan plan(CollectionName temporary) {
      return Plan.withoutSteps(List.of(CollectionReason.WOULD_ABORT.with(worker.ref(), temporary)));
    }

    @Override
    public StepResult step(CollectionName temporary) {
      return worker.remove(name -> live.map(it -> it.drop(name)).orElse(true))
          ? new StepResult.Done(List.of(CollectionReason.ABORTED.with(worker.ref(), temporary)))
          : new StepResult.Waiting(
              CollectionReason.ABORTING.with(temporary, worker.state().source()));
    }
  }

  /**
   * Deletes the worker, then the temporary collection, which the pod could otherwise create again,
   * and then the state. A PVC whose volume has other data stays.
   */
  boolean remove(Predicate<CollectionName> drop) {
    RestoreStore store = new RestoreStore(kube);
    Optional<RestoreState> stored = store.reread(state);
    if (stored.isEmpty()) {
      return true;
    }
    RestoreState current = stored.get();
    if (new RestoringPod(pod()).hasOtherData()) {
      current =
          current.withObjects(
              Stream.of(Ref.to(Kind.SECRET, state.namespace(), ref().name()), ref())
                  .map(Ref::path)
                  .filter(current.objects()::contains)
                  .toList());
      store.update(current);
    }
    store.deleteObjects(current);
    if (current.detail(RESULT).isEmpty()
        && (!pod().isEmpty() || !drop.test(new CollectionWorker(kube, current).temporary()))) {
      return false;
    }
    store.finish(current);
    return true;
  }

  public Ref ref() {
    return Ref.to(Kind.STATEFUL_SET, state.namespace(), WorkerManifests.name(state.id()));
  }

  public CollectionName temporary() {
    return WorkerProtocol.temporary(selection(), state.id());
  }

  /** The label selector of its objects. */
  String selector() {
    return Labels.COLLECTION_RESTORE + "=" + state.id();
  }

  Ref podRef() {
    return Ref.to(Kind.POD, state.namespace(), ref().name() + "-0");
  }

  CollectionSelection selection() {
    return CollectionSelection.parse(state.detail(SELECTION).orElseThrow());
  }

  boolean exists() {
    return kube.find(ref()).isPresent();
  }

  /** The pod; an empty object if there is none. */
  ObjectNode pod() {
    return kube.find(podRef()).orElseGet(Json::object);
  }

  /** A follower of a worker's log. */
  static RestoreLogs logs(Kube kube) {
    return new RestoreLogs(
        kube,
        WorkerProtocol.FINISHED,
        WorkerProtocol.INCOMPLETE,
        WorkerProtocol.STOPPED,
        WorkerProtocol.COLLECTED);
  }

  /** Whether a pod waits for a corrected request. */
  boolean hasStopped(JsonNode pod) {
    List<String> log = logs(kube).follow(new RestoringPod(pod), "", _ -> {});
    return !log.isEmpty() && log.getLast().startsWith(WorkerProtocol.STOPPED);
  }

  /** Whether a pod was created with the current selection. */
  boolean isCurrent(JsonNode pod) {
    return new PodObject(pod)
        .template(ConfigMaps.NONE)
        .backup()
        .flatMap(it -> it.variable(WorkerProtocol.SELECTION))
        .equals(state.detail(SELECTION));
  }

  /** Stores another selection, which takes effect with {@link #restart}. */
  CollectionWorker select(CollectionRequest request) {
    RestoreState next =
        state.withCommand(request.command()).with(SELECTION, request.selection().toJson());
    new RestoreStore(kube).update(next);
    return new CollectionWorker(kube, next);
  }

  /** Replaces the pod with one that has the current selection. The restored data stays. */
  void restart(JsonNode pod) {
    ObjectNode patch = Json.object();
    ObjectNode container = PodEditor.named(RestoringContainer.NAME);
    PodEditor.env(container)
        .add(PodEditor.variable(WorkerProtocol.SELECTION, state.detail(SELECTION).orElseThrow()));
    PodEditor.of(patch).containers().add(container);
    kube.patch(ref(), patch);
    kube.deleteIfSame(podRef().path(), pod);
  }
}
