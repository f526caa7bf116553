package io.setkeeper.restore.inplace;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import java.time.Duration;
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
 * The pods that change the spare volumes before the members start on them. Each is a staging pod
 * with a StatefulSet of its own, because its PVCs exist already. Pure.
 *
 * @param purpose part of their names
 * @param images those that replace the images of the members' init containers, by name
 */
record SwitchPods(
    String purpose,
    InPlaceState state,
    Side side,
    ObservedRestore seen,
    Map<String, String> images) {
  /** A switch may be the way out of an outage, so it waits no longer for a node or an image. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** The same for a pod that runs, and may wait for the repository. */
  private static final Duration WHILE_RUNNING = Duration.ofMinutes(10);

  private static final String OWN = Labels.STAGING_PREFIX + "pod";

  /**
   * The StatefulSets for the volumes of a replica set, beginning with its first member's.
   *
   * @param container the restoring container of a set
   * @param task the variables that tell it what to do
   */
  List<ObjectNode> statefulSets(
      String setName, Function<MongoSet, ObjectNode> container, Map<String, String> task) {
    MongoSet set =
        seen.sets().stream().filter(it -> it.name().equals(setName)).findFirst().orElseThrow();
    ObjectNode work = container.apply(set);
    // Without an address, an image that does not know the task fails instead of restoring.
    PodEditor.env(work).remove(Set.of(RestoreProtocol.HOSTS, BackupSettings.RESTORE_AS)::contains);
    task.forEach((name, value) -> PodEditor.env(work).put(PodEditor.variable(name, value)));
    List<ObjectNode> all = new ArrayList<>();
    pvcsByOrdinal(set)
        .forEach((ordinal, pvcs) -> {
          String name =
              "setkeeper-%s-%s-%d-%d"
                  .formatted(purpose, state.id(), seen.sets().indexOf(set), ordinal);
          all.add(statefulSet(set, name, work, pvcs));
        });
    return all;
  }

  /** Whether a pod can mount each of the volumes. */
  boolean hasAllPvcs() {
    return state.volumesOf(side).stream().allMatch(it -> pvcOf(it).isPresent());
  }

  private Optional<JsonNode> pvcOf(InPlaceState.Volume volume) {
    return seen.pvcs().stream()
        .filter(it -> state.owns(it) && !Json.terminating(it))
        .filter(it -> seen.volumeOf(it).map(Json::name).equals(Optional.of(volume.name())))
        .findFirst();
  }

  /** The spare PVC of each member, for each claim template. */
  private Map<Integer, Map<String, String>> pvcsByOrdinal(MongoSet set) {
    Map<Integer, Map<String, String>> members = new TreeMap<>();
    for (InPlaceState.Volume volume : state.volumesOf(side)) {
      String ordinal = volume.claim().substring(volume.claim().lastIndexOf('-') + 1);
      for (ObjectNode template : seen.statefulSet(set).claimTemplates()) {
        if (volume.claim().equals(String.join("-", Json.name(template), set.name(), ordinal))) {
          pvcOf(volume)
              .ifPresent(pvc ->
                  members
                      .computeIfAbsent(Integer.valueOf(ordinal), _ -> new TreeMap<>())
                      .put(Json.name(template), Json.name(pvc)));
        }
      }
    }
    return members;
  }

  private ObjectNode statefulSet(
      MongoSet set, String name, ObjectNode work, Map<String, String> pvcs) {
    ObjectNode object =
        new StagingSet(set, seen.statefulSet(set).tree(), state)
            .unsized(Optional.of(work.deepCopy()));
    Json.with(object, "metadata").put("name", name);
    Json.with(object, "spec")
        .put("replicas", 1)
        .remove(List.of("volumeClaimTemplates", "ordinals"));
    Json.with(object, "spec", "selector", "matchLabels").put(OWN, name);
    PodEditor pod = PodEditor.of(object);
    pod.labels().put(OWN, name);
    // The volume decides the place, and the members to which a rule refers may be gone.
    if (pod.spec().path("affinity") instanceof ObjectNode affinity) {
      affinity.remove("podAffinity");
    }
    for (ObjectNode init : pod.initContainers().items()) {
      init.put("image", images.getOrDefault(Json.text(init, "name"), Json.text(init, "image")));
    }
    pvcs.forEach((volume, pvc) ->
        pod.volumes()
            .put(
                PodEditor.named(volume)
                    .set("persistentVolumeClaim", Json.object().put("claimName", pvc))));
    return object;
  }

  /** The creation of those StatefulSets that don't exist yet. */
  Optional<InPlaceStep> create(List<ObjectNode> wanted, StepReason what) {
    return InPlaceStep.of(
        what,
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

  /**
   * Whether a pod has failed, or has not finished in time.
   *
   * @param waited for how long this command has waited for it
   */
  static boolean isStuck(RestoringPod pod, Duration waited) {
    if (pod.isRunning()) {
      return waited.compareTo(WHILE_RUNNING) > 0;
    }
    return pod.failure().isPresent() || waited.compareTo(PATIENCE) > 0;
  }

  /** Why the first of these pods has not finished; empty if there is none. */
  static Optional<StepReason> obstacle(List<RestoringPod> unfinished) {
    return unfinished.stream()
        .findFirst()
        .map(it -> it.failure().or(it::unscheduled).orElseGet(it::stage));
  }

  private Optional<JsonNode> existing(ObjectNode statefulSet) {
    return ObservedRestore.named(seen.statefulSets(), Json.name(statefulSet));
  }
}
