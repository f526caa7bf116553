package io.setkeeper.restore.collection;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.Procedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceNotes;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.remote.cluster.DirectoryDownload;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.collection.WorkerProtocol;
import io.setkeeper.repository.undo.Evidence;
import io.setkeeper.restore.common.RestoreAttempts;
import io.setkeeper.restore.common.RestoreLogs;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreResources;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.common.RestoringContainer;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.common.TargetTime;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.RestoreStore;
import io.setkeeper.restore.state.ResumeReason;
import io.setkeeper.status.history.OperationHistory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * The restore of collections into the running deployment. A worker pod does all the work, so this
 * only creates it, relays its log, and removes it. The same request resumes that.
 *
 * <p>Another thread may call {@link #abort} at any time. Nothing is created after that.
 */
public final class CollectionRestoreProcedure implements Procedure<Optional<CollectionWorker>> {
  public static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final MongoDeployment deployment;
  private final LiveCollections live;
  private final CollectionRequest request;
  private final CollectionPlanner planner;
  private final RestoreStore store;
  private final OperationHistory history;
  private final RestoreLogs logs;
  private final RestoreResources resources;

  /** The worker resumes after a restart, so a single failure does not count. */
  private final RestoreAttempts attempts = new RestoreAttempts(1);

  /** The restore that this procedure has begun or resumed. It aborts no other one. */
  private Optional<RestoreState> own = Optional.empty();

  private Optional<StepReason> stop = Optional.empty();
  private Optional<String> evidence = Optional.empty();
  private boolean hasConflicts;
  private boolean isChecked;
  private boolean isAborted;

  /**
   * Reads nothing yet.
   *
   * @param clock has the user's time zone
   */
  public CollectionRestoreProcedure(
      MongoDeployment deployment,
      RestoreSource source,
      LiveCollections live,
      CollectionRequest request,
      Clock clock) {
    this.deployment = deployment;
    this.history = OperationHistory.of(deployment, clock);
    this.live = live;
    this.request = request;
    this.planner =
        new CollectionPlanner(
            deployment, source, live, request, new TargetTime(source, request.restore(), clock));
    this.store = new RestoreStore(deployment.kube());
    this.logs = CollectionWorker.logs(deployment.kube());
    this.resources = new RestoreResources(deployment.kube(), clock);
  }

  @Override
  public synchronized Optional<CollectionWorker> read() {
    Optional<RestoreState> state =
        own.isPresent()
            ? store.reread(own.get())
            : store.of(deployment).stream()
                .filter(it -> it.mode() == RestoreState.Mode.COLLECTIONS)
                .findFirst();
    return state.map(it -> new CollectionWorker(deployment.kube(), it));
  }

  @Override
  public Plan plan(Optional<CollectionWorker> found) {
    if (found.filter(CollectionWorker::exists).isEmpty()) {
      return planner.plan().noting(begin(found));
    }
    CollectionWorker worker = found.orElseThrow();
    checkResumable(worker, worker.hasStopped(worker.pod()));
    return new Plan(List.of(), List.of(), List.of(), List.of(), List.of())
        .after(
            List.of(
                CollectionReason.RESUME.with(worker.ref()), CollectionReason.REMOVE_WORKER.with()));
  }

  @Override
  public List<StepReason> begin(Optional<CollectionWorker> found) {
    return request.selection().undo().isPresent() ? List.of() : List.of(ToleranceNotes.unchanged());
  }

  @Override
  public List<StepReason> sideEffects(Optional<CollectionWorker> found) {
    return found.filter(CollectionWorker::exists).isEmpty() ? planner.sideEffects() : List.of();
  }

  @Override
  public synchronized StepResult step(Optional<CollectionWorker> found) {
    if (isAborted) {
      return StepResult.Blocked.refused(RestoreReason.STOPPED.with());
    }
    if (own.isEmpty()) {
      return found.map(this::resume).orElseGet(this::start);
    }
    return found
        .map(this::follow)
        .orElseGet(() -> StepResult.Blocked.refused(CollectionReason.REMOVED.with()));
  }

  private StepResult start() {
    if (!isChecked) {
      planner.check();
      isChecked = true;
    }
    return planner.time().whenArchived(this::create);
  }

  private StepResult create(TargetTime.Choice choice) {
    String id = RestoreState.newId();
    List<Manifest> objects = planner.objects(id, choice);
    List<Ref> refs = objects.stream().map(Manifest::ref).toList();
    RestoreState state =
        new RestoreState(
            id,
            RestoreState.Mode.COLLECTIONS,
            deployment.namespace(),
            deployment.ref(),
            deployment.namespace(),
            choice.point().second(),
            request.command(),
            refs.stream().map(Ref::path).toList(),
            Map.of(
                CollectionWorker.TO,
                request.restore().to().argument(),
                CollectionWorker.SELECTION,
                request.selection().toJson(),
                RestoreState.ORIGIN,
                planner.source().origin(),
                RestoreState.PODS,
                WorkerManifests.name(id) + "-0"));
    own = Optional.of(state);
    store.begin(state);
    for (Manifest object : objects) {
      var _ = store.create(state, object.ref(), object.object());
    }
    return new StepResult.Applied(CollectionReason.CREATED.with(refs), choice.notes());
  }

  private StepResult resume(CollectionWorker worker) {
    if (!worker.exists() && worker.state().detail(CollectionWorker.RESULT).isEmpty()) {
      // An earlier command was killed while it created or deleted the objects.
      var _ = worker.remove(live::drop);
      return new StepResult.Waiting(CollectionReason.CLEANING_UP.with());
    }
    ObjectNode pod = worker.pod();
    boolean hasStopped = worker.hasStopped(pod);
    checkResumable(worker, hasStopped);
    if (hasStopped) {
      worker.select(request).restart(pod);
    }
    own = Optional.of(worker.state());
    return new StepResult.Applied(CollectionReason.RESUMING.with(worker.ref()));
  }

  /** A stopped worker has all data of its target time, so it can serve any selection. */
  private void checkResumable(CollectionWorker worker, boolean hasStopped) {
    if (!worker
            .state()
            .detail(CollectionWorker.TO)
            .equals(Optional.of(request.restore().to().argument()))
        || !worker.state().detail(RestoreState.ORIGIN).orElse("").equals(planner.source().origin())
        || !(hasStopped || worker.selection().equals(request.selection()))) {
      String command = worker.state().resumeCommand();
      throw new BlockedException(
          CollectionReason.OTHER_RESTORE.with(worker.selection().source().toString(), command));
    }
  }

  private StepResult follow(CollectionWorker worker) {
    Optional<String> result = worker.state().detail(CollectionWorker.RESULT);
    if (result.isPresent()) {
      hasConflicts = result.get().startsWith(WorkerProtocol.INCOMPLETE);
      Optional<String> unrecorded =
          history.addOrWarn(
              worker.state().id(),
              "Restore of collections ended",
              "%s as of %s. %s"
                  .formatted(worker.selection().target(), worker.state().time(), result.get()));
      var _ = worker.remove(live::drop);
      List<StepReason> lines = new ArrayList<>(List.of(CollectionReason.WORKER_REMOVED.with()));
      unrecorded.map(RestoreReason.LOG::with).ifPresent(lines::add);
      if (worker.state().detail(CollectionWorker.RENAMED).map(Boolean::parseBoolean).orElse(true)) {
        lines.add(CollectionReason.CHANGE_STREAMS.with());
      }
      lines.add(RestoreReason.LOG.with(result.get()));
      return new StepResult.Done(lines);
    }
    ObjectNode pod = worker.pod();
    StepResult status = attempts.result(worker.podRef().name(), new RestoringPod(pod));
    Optional<StepReason> shrunk =
        resources.shrinkIfStuck(List.of(worker.ref()), List.of(new RestoringPod(pod)));
    if (shrunk.isPresent()) {
      return new StepResult.Applied(shrunk.get());
    }
    if (new PodObject(pod).hasEnded() && Json.has(pod, "status", "reason")) {
      return await(worker, new RestoringPod(pod), status);
    }
    if (pod.isEmpty() || Json.terminating(pod) || new PodObject(pod).hasEnded()) {
      return worker.exists()
          ? starting(worker)
          : StepResult.Blocked.refused(CollectionReason.REMOVED.with());
    }
    if (!worker.isCurrent(pod)) {
      worker.restart(pod);
      return starting(worker);
    }
    List<StepReason> news = new ArrayList<>();
    List<String> log = logs.follow(new RestoringPod(pod), "", news::add);
    if (!news.isEmpty()) {
      return new StepResult.Running(news, Duration.ZERO);
    }
    result = line(log, WorkerProtocol.FINISHED).or(() -> line(log, WorkerProtocol.INCOMPLETE));
    if (result.isPresent()) {
      boolean hasRenamed = log.stream().anyMatch(it -> it.endsWith(WorkerProtocol.RENAMED));
      store.update(
          worker
              .state()
              .with(CollectionWorker.RESULT, result.get())
              .with(CollectionWorker.RENAMED, String.valueOf(hasRenamed)));
      return new StepResult.Running(List.of(), Duration.ZERO);
    }
    evidence =
        line(log, WorkerProtocol.COLLECTED)
            .map(it -> it.substring(WorkerProtocol.COLLECTED.length()));
    if (evidence.isPresent()) {
      return new StepResult.Done(List.of());
    }
    if (request.selection().undo().isPresent() && line(log, WorkerProtocol.STOPPED).isPresent()) {
      // A worker that knows no undo takes it for a restore into an existing collection.
      return StepResult.Blocked.refused(CollectionReason.OLD_BACKUP_IMAGE.with());
    }
    stop =
        line(log, WorkerProtocol.STOPPED)
            .map(
                it -> CollectionReason.STOPPED.with(it.substring(WorkerProtocol.STOPPED.length())));
    return stop.isPresent()
        ? new StepResult.Done(List.of())
        : await(worker, new RestoringPod(pod), status);
  }

  private static StepResult await(CollectionWorker worker, RestoringPod pod, StepResult status) {
    if (pod.hasOtherData()) {
      return StepResult.Blocked.refused(CollectionReason.OTHER_DATA.with(worker.selector()));
    }
    Set<StepReason.Code> usual =
        Set.of(RestoreReason.NO_NODE, RestoreReason.CONTAINER_WAITS, RestoreReason.CONTAINER_RUNS);
    return switch (status) {
      case StepResult.Blocked it -> it;
      case StepResult.Waiting it when it.isUnbounded() ->
          new StepResult.Running(List.of(), POLL_INTERVAL);
      case StepResult.Waiting it when it.what().code() == ResumeReason.PULL_FAILS ->
          it.map(CollectionReason.PULL_FAILS::with);
      case StepResult.Waiting it when !usual.contains(it.what().code()) -> it;
      default -> starting(worker);
    };
  }

  private static StepResult starting(CollectionWorker worker) {
    return new StepResult.Waiting(CollectionReason.STARTING.with(worker.podRef()));
  }

  private static Optional<String> line(List<String> log, String prefix) {
    return log.isEmpty()
        ? Optional.empty()
        : Optional.of(log.getLast()).filter(it -> it.startsWith(prefix));
  }

  /** Copies the evidence of an undo, once the steps are done. Returns why that has failed. */
  public synchronized Optional<String> download(Path to) throws IOException, InterruptedException {
    return files().copy(podName(), RestoringContainer.NAME, evidence.orElseThrow(), to);
  }

  private DirectoryDownload files() {
    return deployment.runtime().isLocal()
        ? DirectoryDownload.local()
        : DirectoryDownload.in(deployment.kube(), deployment.namespace());
  }

  private String podName() {
    return new CollectionWorker(deployment.kube(), own.orElseThrow()).podRef().name();
  }

  /** Removes the worker of an undo that no longer needs it. */
  public synchronized void finish() throws InterruptedException {
    // The volume may outlive its PVC, and the file has documents that were erased since.
    Path writes = Evidence.writesIn(Path.of(evidence.orElseThrow()));
    var _ =
        files()
            .exec()
            .run(
                podName(),
                RestoringContainer.NAME,
                Duration.ofSeconds(30),
                OutputStream.nullOutputStream(),
                "rm",
                "-f",
                "--",
                writes.toString());
    RestoreState state = own.orElseThrow();
    store.deleteObjects(state);
    store.finish(state);
  }

  /** Why the worker has stopped, once the steps are done. It then keeps the restored data. */
  public synchronized Optional<StepReason> stop() {
    return stop;
  }

  /** Whether the running deployment rejected a document or an index. */
  public synchronized boolean hasConflicts() {
    return hasConflicts;
  }

  @Override
  public List<StepReason> advice(Optional<CollectionWorker> found) {
    return found.map(it -> CollectionReason.STILL_RUNS.with(it.selector())).stream().toList();
  }

  @Override
  public synchronized boolean abort() {
    isAborted = true;
    own = own.filter(it -> !new CollectionWorker(deployment.kube(), it).remove(live::drop));
    return own.isEmpty();
  }

  @Override
  public synchronized List<StepReason> leftovers() {
    return own.map(_ -> CollectionReason.NOT_REMOVED.with()).stream().toList();
  }
}
