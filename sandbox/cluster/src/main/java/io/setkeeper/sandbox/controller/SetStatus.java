package io.setkeeper.sandbox.controller;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The status of a StatefulSet, computed from its pods. */
final class SetStatus {
  private SetStatus() {}

  /** The set with its new status; empty if the status has not changed. */
  static Optional<ObjectNode> changed(SetView view, Revisions revisions) {
    ObjectNode set = view.set().deepCopy();
    JsonNode before = Json.at(view.set(), "status");
    ObjectNode status = Json.with(set, "status");
    fill(status, view, revisions);
    return status.equals(before) ? Optional.empty() : Optional.of(set);
  }

  private static void fill(ObjectNode status, SetView view, Revisions revisions) {
    List<ObjectNode> pods = view.own();
    List<ObjectNode> live = pods.stream().filter(p -> !Json.terminating(p)).toList();
    int replicas = pods.size();
    int ready = count(pods, it -> new PodObject(it).isRunningAndReady());
    int updated = count(live, p -> Revisions.of(p).equals(revisions.update()));
    int current = count(live, p -> Revisions.of(p).equals(revisions.current()));
    // The update is complete when all pods are ready and have the new revision. That revision then
    // becomes the current one.
    boolean complete = view.rolling() && updated == replicas && ready == replicas;
    status.put("observedGeneration", Fields.number(view.set(), 1, "metadata", "generation"));
    status.put("replicas", replicas);
    status.put("readyReplicas", ready);
    status.put("availableReplicas", count(pods, p -> available(view, p)));
    status.put("currentReplicas", complete ? updated : current);
    status.put("updatedReplicas", updated);
    status.put("currentRevision", complete ? revisions.update() : revisions.current());
    status.put("updateRevision", revisions.update());
    status.put("collisionCount", 0);
  }

  /** Whether the pod has been ready for at least {@code minReadySeconds}. */
  static boolean available(SetView view, JsonNode pod) {
    return new PodObject(pod).isRunningAndReady() && !availableAt(view, pod).isAfter(view.now());
  }

  /** The time from which a ready pod counts as available. */
  static Instant availableAt(SetView view, JsonNode pod) {
    Duration wanted = Duration.ofSeconds(view.minReadySeconds());
    return new PodObject(pod).readySince().orElse(Instant.EPOCH).plus(wanted);
  }

  private static int count(List<ObjectNode> pods, Predicate<ObjectNode> which) {
    return (int) pods.stream().filter(which).count();
  }
}
