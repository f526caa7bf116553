package io.setkeeper.status.problem;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.quorum.NodeFailure.Volume;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.NodeSelector;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Whether the volumes of a pod can follow it to another node.
 *
 * @param node the node that has them, if they are local and name it
 */
public record PodVolumes(Volume kind, Optional<String> node) {

  /** The labels by which drivers of local volumes name a node. */
  private static final Pattern ONE_NODE =
      Pattern.compile(".*[/.](hostname|node|nodename|nodeid)", Pattern.CASE_INSENSITIVE);

  /** The labels that many nodes share. */
  private static final Pattern MANY_NODES = Pattern.compile(".*[/.](zone|region)");

  private static final PodVolumes UNKNOWN = new PodVolumes(Volume.UNKNOWN, Optional.empty());

  /** One local volume ties the pod to its node. */
  static PodVolumes of(SetObjects set, PodObject pod, NodeProblems.Cluster cluster) {
    List<PodVolumes> all =
        pod.pvcs().stream()
            .map(name ->
                set.pvcs().stream()
                    .filter(pvc -> Json.name(pvc).equals(name))
                    .findFirst()
                    .flatMap(pvc -> of(pvc, cluster))
                    .orElse(UNKNOWN))
            .toList();
    return Stream.of(Volume.LOCAL, Volume.UNKNOWN, Volume.NETWORK)
        .flatMap(kind -> all.stream().filter(it -> it.kind() == kind))
        .findFirst()
        .orElse(UNKNOWN);
  }

  /** The kind of one PersistentVolume. */
  public static Volume kindOf(JsonNode volume) {
    return of(Json.object(), volume).kind();
  }

  private static Optional<PodVolumes> of(JsonNode pvc, NodeProblems.Cluster cluster) {
    return Fields.optional(pvc, "spec", "volumeName")
        .flatMap(name -> cluster.find(Kind.PERSISTENT_VOLUME, name))
        .map(volume -> of(pvc, volume));
  }

  private static PodVolumes of(JsonNode pvc, JsonNode volume) {
    List<ObjectNode> demands = NodeSelector.ofVolume(volume).requirements().toList();
    List<String> nodes =
        demands.stream()
            .filter(it -> Json.text(it, "operator").equals("In") && namesNode(Json.text(it, "key")))
            .flatMap(it -> Fields.texts(it, "values").stream())
            .distinct()
            .toList();
    if (nodes.size() == 1) {
      // A label's value need not be the node's name.
      String selected = Meta.annotation(pvc, WellKnownKeys.SELECTED_NODE);
      return new PodVolumes(
          Volume.LOCAL, Optional.of(selected.isEmpty() ? nodes.getFirst() : selected));
    }
    if (Json.has(volume, "spec", "local") || Json.has(volume, "spec", "hostPath")) {
      return new PodVolumes(Volume.LOCAL, Optional.empty());
    }
    return demands.stream().allMatch(it -> MANY_NODES.matcher(Json.text(it, "key")).matches())
        ? new PodVolumes(Volume.NETWORK, Optional.empty())
        : UNKNOWN;
  }

  private static boolean namesNode(String key) {
    return key.equals(NodeSelector.NODE_NAME) || ONE_NODE.matcher(key).matches();
  }
}
