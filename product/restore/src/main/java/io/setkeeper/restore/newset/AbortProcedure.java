package io.setkeeper.restore.newset;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.Procedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.RestoreStore;
import io.setkeeper.restore.state.ResumeReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The removal of an unfinished restore into a new set, with its data. It can be repeated, because
 * the restore's state is deleted last.
 *
 * <p>It deletes the objects that have the restore's annotation, and what their StatefulSets have
 * caused: the PVCs and the state ConfigMap. These have no annotation. They are the restore's all
 * the same, because none of their names existed just before it created the StatefulSet, and only
 * one restore can create that. A namespace that the user has named has no annotation, so it stays.
 *
 * <p>It deletes no set that is complete, that has another StatefulSet by now, or that has a volume
 * with other data: the deletion of a PVC, or of its StatefulSet, can delete that data.
 */
public final class AbortProcedure implements Procedure<AbortProcedure.Scope> {
  private final StartedRestore restore;
  private final Kube kube;
  private final RestoreState state;
  private final RestoreStore store;
  private final boolean isConfirmed;
  private Optional<Scope> decided = Optional.empty();

  /**
   * What is deleted. It is decided once, because the deletions remove the evidence.
   *
   * @param isTakenOver whether the set is no longer the restore's
   * @param namespace present if it is deleted with all its objects
   * @param statefulSets those that the restore has created
   * @param since when the restore began, by the API server's clock
   */
  public record Scope(
      boolean isTakenOver,
      Optional<ObjectNode> namespace,
      List<String> statefulSets,
      Instant since) {}

  /**
   * @param isConfirmed whether to delete a set to which applications may have written
   */
  public AbortProcedure(StartedRestore restore, boolean isConfirmed) {
    this.restore = restore;
    this.kube = restore.kube();
    this.state = restore.state();
    this.store = new RestoreStore(kube);
    this.isConfirmed = isConfirmed;
  }

  @Override
  public Scope read() {
    decided = Optional.of(decided.orElseGet(this::decide));
    return decided.orElseThrow();
  }

  private Scope decide() {
    List<ObjectNode> existing =
        restore.statefulSets().stream().flatMap(it -> kube.find(it).stream()).toList();
    List<String> names = existing.stream().map(Json::name).toList();
    List<JsonNode> pods = restore.pods();
    Optional<ObjectNode> stored = store.reread(state).flatMap(it -> kube.find(it.ref()));
    boolean isTakenOver =
        !existing.stream().allMatch(state::owns)
            || (stored.isEmpty() && !existing.isEmpty())
            || pods.stream().anyMatch(it -> isOrphan(it, names))
            || restore.isComplete();
    if (!isTakenOver) {
      restore
          .otherData(pods)
          .ifPresent(why -> {
            throw new BlockedException(why);
          });
      if (!isConfirmed && restore.mayHaveWrites()) {
        throw new BlockedException(
            ResumeReason.MAY_HAVE_WRITES.with(
                state.namespace(), state.resumeCommand(), state.abortCommand()));
      }
    }
    return new Scope(
        isTakenOver,
        kube.find(namespace()).filter(state::owns),
        store.hasStarted(state) ? restore.statefulSets().stream().map(Ref::name).toList() : names,
        stored.map(Meta::created).orElse(Instant.MAX));
  }

  /** The user has deleted the StatefulSet without its pods, to create it from manifests. */
  private static boolean isOrphan(JsonNode pod, List<String> statefulSets) {
    return Meta.controller(pod).isEmpty()
        && !statefulSets.contains(StartedRestore.withoutOrdinal(Json.name(pod)));
  }

  @Override
  public Plan plan(Scope scope) {
    List<Object> objects = new ArrayList<>();
    if (scope.isTakenOver()) {
      objects.add(state.ref());
    } else if (scope.namespace().isPresent()) {
      objects.add(namespace());
    } else {
      state.objects().reversed().stream()
          .flatMap(it -> kube.findAt(it).stream())
          .filter(state::owns)
          .forEach(it -> objects.add(Meta.kind(it).toLowerCase(Locale.ROOT) + "/" + Json.name(it)));
      objects.addAll(caused(scope).keySet());
      objects.add(state.ref());
    }
    return new Plan(List.of(), List.of(), List.of(), List.of(), List.of())
        .after(List.of(ResumeReason.DELETE.with(objects)));
  }

  @Override
  public StepResult step(Scope scope) {
    if (scope.isTakenOver()) {
      var _ = restore.deleteCredentials();
      new RestoreWatch(restore, true).finish();
      return new StepResult.Done(List.of(ResumeReason.TAKEN_OVER.with(state.namespace())));
    }
    if (scope.namespace().isPresent()) {
      kube.deleteIfSame(namespace().path(), scope.namespace().get());
    } else if (!deleteObjects(scope)) {
      return new StepResult.Waiting(ResumeReason.DELETING.with(state.namespace()));
    }
    store.finish(state);
    return new StepResult.Done(List.of(ResumeReason.ABORTED.with(state.namespace())));
  }

  /** Returns whether all is gone, including the pods that could write a state ConfigMap again. */
  private boolean deleteObjects(Scope scope) {
    if (!scope.statefulSets().isEmpty() && !store.hasStarted(state)) {
      store.markStarted(state); // the next command then knows that the PVCs are the restore's
    }
    store.deleteObjects(state);
    if (restore.statefulSets().stream()
        .flatMap(it -> kube.find(it).stream())
        .anyMatch(it -> !state.owns(it))) {
      return true; // Argo CD or Flux was quick, and the names are no longer the restore's
    }
    boolean hasPods = !restore.pods().isEmpty();
    caused(scope).forEach((ref, object) -> kube.deleteIfSame(ref.path(), object));
    return !hasPods && caused(scope).isEmpty();
  }

  /** What stays when the StatefulSets are deleted. */
  private Map<Ref, JsonNode> caused(Scope scope) {
    Map<Ref, JsonNode> found = new LinkedHashMap<>();
    List<JsonNode> pvcs = kube.list(Kind.PERSISTENT_VOLUME_CLAIM, state.namespace());
    for (String set : scope.statefulSets()) {
      pvcs.stream()
          .filter(it -> restore.isPvcOf(set, Json.name(it)))
          .forEach(it -> found.put(restore.ref(Kind.PERSISTENT_VOLUME_CLAIM, Json.name(it)), it));
      Ref map = restore.stateConfigMap(set);
      kube.find(map).ifPresent(it -> found.put(map, it));
    }
    found.values().removeIf(it -> Meta.created(it).isBefore(scope.since()));
    return found;
  }

  private Ref namespace() {
    return Ref.to(Kind.NAMESPACE, "", state.namespace());
  }
}
