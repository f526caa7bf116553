package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.quorum.NodeFailure;
import io.setkeeper.core.state.Placement;
import io.setkeeper.kubernetes.Placements;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.StatusConditions;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The problems of pods whose node has failed. A Node that can be read decides. Otherwise the pod's
 * own status does.
 *
 * @param heard the pods on whose nodes a mongod still answers
 */
record NodeProblems(
    SetObjects set, Cluster cluster, Set<String> heard, RemedyCommands commands, Instant now) {
  /** The objects that belong to no namespace. */
  interface Cluster {
    /** An object; empty if it does not exist, or may not be read. */
    Optional<JsonNode> find(Kind kind, String name);
  }

  Optional<Diagnostic> of(JsonNode object) {
    PodObject pod = new PodObject(object);
    Placement placement = Placements.of(pod);
    if (pod.isReady() && placement.failedSince(now).isEmpty()) {
      return Optional.empty();
    }
    PodVolumes volumes = PodVolumes.of(set, pod, cluster);
    Optional<String> node = pod.node().or(volumes::node);
    return node.flatMap(name -> cluster.find(Kind.NODE, name))
        .map(NodeProblems::notReadySince)
        .orElseGet(() -> placement.failedSince(now))
        .map(since -> new NodeFailure(pod.name(), node, since, state(pod)))
        .map(failure ->
            StatusCode.NODE_FAILED.error(
                SetObjects.name(object),
                failure.cause(),
                commands.remedy(failure, volumes.kind())));
  }

  private NodeFailure.State state(PodObject pod) {
    return NodeFailure.State.of(pod.node(), heard.contains(pod.name()));
  }

  private static Optional<Instant> notReadySince(JsonNode node) {
    return StatusConditions.find(node, "Ready")
        .filter(it -> !Json.text(it, "status").equals("True"))
        .map(it -> ObjectEvent.parse(Json.text(it, "lastTransitionTime")));
  }
}
