package io.setkeeper.rehearsal;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.SavedStatefulSet;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.state.RestoreStore;
import io.setkeeper.system.DurationText;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The removal of a copy's objects. It can be repeated.
 *
 * <p>It deletes what has the copy's label, which the pods and PVCs get from their templates. It
 * also deletes what the sidecars and {@code resize} have named after the copy's StatefulSets. The
 * restore has checked that none of those existed, and nothing is deleted once another StatefulSet
 * has one of the names.
 *
 * @param statefulSets the names of the copy's StatefulSets
 */
record CopyRemoval(Kube kube, CopyPlace place, List<String> statefulSets) {
  /** The sidecars lose their permissions first, so that they create nothing again. */
  private static final List<Kind> KINDS =
      List.of(
          Kind.STATEFUL_SET,
          Kind.ROLE_BINDING,
          Kind.POD,
          Kind.PERSISTENT_VOLUME_CLAIM,
          Kind.ROLE,
          Kind.SERVICE,
          Kind.POD_DISRUPTION_BUDGET,
          Kind.SERVICE_ACCOUNT,
          Kind.CONFIG_MAP);

  static CommandException notOurs(CopyPlace place, String statefulSet) {
    return new CommandException(
        "statefulset/%s in namespace %s is not a copy that a rehearsal of %s from namespace %s has made"
            .formatted(statefulSet, place.namespace(), place.source(), place.sourceNamespace()),
        "It stays as it is. Choose another namespace: --into NAMESPACE");
  }

  /**
   * Checks that the copy is still the rehearsal's.
   *
   * @throws CommandException if a StatefulSet was replaced or has been put into service, or if a
   *     PVC has got a volume with other data
   */
  void check() {
    Optional<JsonNode> misplaced =
        own(Kind.POD).stream().filter(it -> new RestoringPod(it).hasOtherData()).findFirst();
    if (misplaced.isPresent()) {
      throw new CommandException(
          "The volume of pod/%s in namespace %s has data that is not the copy's, and may be deleted with its PVC"
              .formatted(Json.name(misplaced.get()), place.namespace()),
          "Save that data, or give the PersistentVolume the reclaim policy Retain. Then delete the StatefulSet yourself");
    }
    for (String name : statefulSets) {
      Optional<ObjectNode> found = kube.find(place.ref(Kind.STATEFUL_SET, name));
      if (found.filter(it -> !place.owns(it)).isPresent()) {
        throw notOurs(place, name);
      }
      if (found.flatMap(BackupContainer::in).isPresent()) {
        throw new CommandException(
            "The copy statefulset/%s in namespace %s has backups now, so it may have data that matters"
                .formatted(name, place.namespace()),
            "Delete it yourself, or choose another namespace: --into NAMESPACE");
      }
    }
  }

  /**
   * Deletes the objects, and waits until they are gone.
   *
   * @param keepsSecrets whether those stay that the applications of a kept copy depend on
   * @return the PersistentVolumes that their reclaim policy keeps, with the data
   */
  List<String> run(boolean keepsSecrets, Duration timeout) throws InterruptedException {
    check();
    List<String> retained = retainedVolumes();
    release();
    if (!Poll.of(Duration.ofMillis(500), timeout)
        .until(() -> KINDS.stream().mapToInt(this::deleteAll).sum() == 0)) {
      throw CommandException.notHealthy(
          "The copy's objects in namespace %s are not deleted after %s"
              .formatted(place.namespace(), DurationText.exact(timeout)),
          "Check the finalizers of its pods and PVCs");
    }
    for (String name : statefulSets) {
      for (Kind kind : List.of(Kind.CONFIG_MAP, Kind.LEASE)) {
        Ref ref = place.ref(kind, DeclaredSet.recordName(name));
        kube.find(ref).ifPresent(it -> kube.deleteIfSame(ref.path(), it));
      }
      new SavedStatefulSet(kube, place.ref(Kind.STATEFUL_SET, name)).forget();
    }
    var _ = deleteAll(Kind.NETWORK_POLICY);
    if (!keepsSecrets) {
      var _ = deleteAll(Kind.SECRET);
    }
    return retained;
  }

  /**
   * Deletes only what a set that stays must not keep: the rehearsal's restore and repository
   * Secret.
   */
  void release() {
    CopyRestore.unfinished(kube, place).forEach(new RestoreStore(kube)::finish);
    deleteRepositorySecrets();
  }

  /** Deletes the password and the keys of the repository. */
  void deleteRepositorySecrets() {
    own(Kind.SECRET).stream()
        .filter(it -> Json.has(it, "data", RepositoryVariables.PASSWORD))
        .forEach(it -> delete(Kind.SECRET, it));
  }

  /** Deletes Secrets that a refresh would keep, so that the restore makes new ones. */
  void deleteSecrets(List<String> names) {
    own(Kind.SECRET).stream()
        .filter(it -> names.contains(Json.name(it)))
        .forEach(it -> delete(Kind.SECRET, it));
  }

  List<JsonNode> own(Kind kind) {
    // The restore leaves out a PodDisruptionBudget that the user may not list.
    Supplier<List<JsonNode>> list =
        () ->
            kube.list(kind, place.namespace(), Labels.REHEARSAL + "=" + place.id()).stream()
                .filter(place::owns)
                .toList();
    return kind == Kind.POD_DISRUPTION_BUDGET ? Kube.ifAllowed(list).orElse(List.of()) : list.get();
  }

  /** Returns how many there were. */
  private int deleteAll(Kind kind) {
    List<JsonNode> all = own(kind);
    // No pod needs a grace period, because its data goes too.
    all.forEach(it -> delete(kind, it, kind == Kind.POD));
    return all.size();
  }

  /** Deletes an object, unless it is gone or has been replaced. */
  void delete(Kind kind, JsonNode object) {
    delete(kind, object, false);
  }

  private void delete(Kind kind, JsonNode object, boolean isImmediate) {
    Ref ref = place.ref(kind, Json.name(object));
    try {
      if (isImmediate) {
        kube.deleteNow(ref, object);
      } else if (!Json.terminating(object)) {
        kube.deleteIfSame(ref.path(), object);
      }
    } catch (ApiException e) {
      if (!e.isNotFound() && !e.isConflict()) {
        throw e;
      }
    }
  }

  List<String> retainedVolumes() {
    return own(Kind.PERSISTENT_VOLUME_CLAIM).stream()
        .filter(this::isRetained)
        .flatMap(it -> Fields.optional(it, "spec", "volumeName").stream())
        .toList();
  }

  private boolean isRetained(JsonNode pvc) {
    return Fields.optional(pvc, "spec", "volumeName")
        .flatMap(it -> kube.findIfAllowed(Kind.PERSISTENT_VOLUME, it))
        .map(it -> Json.text(it, "spec", "persistentVolumeReclaimPolicy"))
        .or(() ->
            Fields.optional(pvc, "spec", "storageClassName")
                .flatMap(it -> kube.findIfAllowed(Kind.STORAGE_CLASS, it))
                .map(it -> Json.text(it, "reclaimPolicy")))
        .equals(Optional.of("Retain"));
  }

  /** Deletes the state, and a namespace that was created for this copy alone. */
  static void forget(Kube kube, RehearsalState state) {
    CopyPlace place = state.place();
    Optional<ObjectNode> namespace =
        kube.findIfAllowed(place.namespaceRef())
            .filter(it -> place.owns(it) && state.is(RehearsalState.Flag.TEMPORARY_NAMESPACE));
    state.delete();
    namespace.ifPresent(it -> kube.deleteIfSame(place.namespaceRef().path(), it));
  }

  /** The sentence about volumes that still have the data. */
  static String aboutRetained(List<String> volumes) {
    return "the reclaim policy Retain keeps the data in the PersistentVolumes "
        + String.join(", ", volumes);
  }
}
