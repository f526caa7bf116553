package io.setkeeper.restore.inplace;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The pods that lock revoked users on the spare volumes, while the members still run on the others.
 * So no member ever accepts these users. Each is a staging pod with a StatefulSet of its own,
 * because its PVCs exist already. Pure.
 */
record LockingPods(InPlaceState state, Side side, ObservedRestore seen) {
  /** A switch may be the way out of an outage, so it waits no longer for a node or an image. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** The same for a pod that runs, and may wait for the repository. */
  private static final Duration WHILE_RUNNING = Duration.ofMinutes(10);

  private static final String OWN = Labels.STAGING_PREFIX + "lock";

  /**
   * The StatefulSets for the volumes of a replica set.
   *
   * @param container the restoring container of a set
   */
  List<ObjectNode> statefulSets(SwitchUsers.Part part, Function<MongoSet, ObjectNode> container) {
    MongoSet set =
        seen.sets().stream().filter(it -> it.name().equals(part.set())).findFirst().orElseThrow();
    ObjectNode lock = container.apply(set);
    PodEditor.env(lock)
        // Without an address, an earlier image fails instead of restoring.
        .remove(Set.of(RestoreProtocol.HOSTS, BackupSettings.RESTORE_AS)::contains)
        .put(PodEditor.variable(RestoreProtocol.REVOKED, String.join(",", part.revoked())))
        .put(PodEditor.variable(RestoreProtocol.REVOKED_SINCE, part.since()));
    List<ObjectNode> all = new ArrayList<>();
    pvcsByOrdinal(set)
        .forEach(
            (ordinal, pvcs) -> {
              String name =
                  "setkeeper-lock-%s-%d-%s"
                      .formatted(state.id(), seen.sets().indexOf(set), ordinal);
              all.add(statefulSet(set, name, lock, pvcs));
            });
    return all;
  }

  /** The spare PVC of each member, for each claim template. */
  private Map<String, Map<String, String>> pvcsByOrdinal(MongoSet set) {
    Map<String, Map<String, String>> members = new TreeMap<>();
    for (InPlaceState.Volume volume : state.volumesOf(side)) {
      String ordinal = volume.claim().substring(volume.claim().lastIndexOf('-') + 1);
      for (ObjectNode template : seen.statefulSet(set).claimTemplates()) {
        if (volume.claim().equals(String.join("-", Json.name(template), set.name(), ordinal))) {
          seen.pvcs().stream()
              .filter(it -> state.owns(it) && SwitchObjects.volumeName(it).equals(volume.name()))
              .forEach(
                  pvc ->
                      members
                          .computeIfAbsent(ordinal, _ -> new TreeMap<>())
                          .put(Json.name(template), Json.name(pvc)));
        }
      }
    }
    return members;
  }

  private ObjectNode statefulSet(
      MongoSet set, String name, ObjectNode lock, Map<String, String> pvcs) {
    ObjectNode object =
        new StagingSet(set, seen.statefulSet(set).tree(), state)
            .unsized(Optional.of(lock.deepCopy()));
    Json.with(object, "metadata").put("name", name);
    Json.with(object, "spec")
        .put("replicas", 1)
        .remove(List.of("volumeClaimTemplates", "ordinals"));
    Json.with(object, "spec", "selector", "matchLabels").put(OWN, name);
    PodEditor pod = PodEditor.of(object);
    pod.labels().put(OWN, name);
    pvcs.forEach(
        (volume, pvc) ->
            pod.volumes()
                .put(
                    PodEditor.named(volume)
                        .set("persistentVolumeClaim", Json.object().put("claimName", pvc))));
    return object;
  }

  /** The creation of those StatefulSets that don't exist yet. */
  Optional<InPlaceStep> create(List<ObjectNode> wanted) {
    return InPlaceStep.of(
        InPlaceReason.LOCKING_USERS.with(side.word()),
        wanted.stream()
            .filter(it -> existing(it).isEmpty())
            .map(it -> new Write.Create(Kind.STATEFUL_SET, it)));
  }

  /** The pods that have not finished. */
  List<RestoringPod> unfinished(List<ObjectNode> wanted) {
    return wanted.stream()
        .map(it -> RestoringPod.among(seen.pods(), Json.name(it) + "-0"))
        .filter(it -> !it.isDone())
        .toList();
  }

  /** Whether a pod has failed, or has not finished in time. */
  boolean isStuck(RestoringPod pod, List<ObjectNode> wanted, Instant now) {
    Duration limit = pod.isRunning() ? WHILE_RUNNING : PATIENCE;
    return pod.failure().isPresent()
        || wanted.stream()
            .flatMap(it -> existing(it).stream())
            .flatMap(it -> Fields.optional(it, "metadata", "creationTimestamp").stream())
            .allMatch(it -> Instant.parse(it).plus(limit).isBefore(now));
  }

  private Optional<JsonNode> existing(ObjectNode statefulSet) {
    return ObservedRestore.named(seen.statefulSets(), Json.name(statefulSet));
  }
}
