package io.setkeeper.manifests.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The nodes on which a pod may run, or from which a volume can be reached.
 *
 * @param terms a node must match one of them; none if there is no restriction
 */
public record NodeSelector(List<ObjectNode> terms) {
  /** The only field by which a term can select a node. */
  public static final String NODE_NAME = "metadata.name";

  public static NodeSelector ofVolume(JsonNode volume) {
    return new NodeSelector(
        Fields.objects(volume, "spec", "nodeAffinity", "required", "nodeSelectorTerms"));
  }

  /** The required node affinity of a pod's spec. */
  public static NodeSelector ofPod(JsonNode spec) {
    JsonNode required =
        Json.at(spec, "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution");
    return new NodeSelector(Fields.objects(required, "nodeSelectorTerms"));
  }

  /** The allowed topologies of a StorageClass. */
  public static NodeSelector ofStorageClass(JsonNode storageClass) {
    List<ObjectNode> terms = new ArrayList<>();
    for (ObjectNode topology : Fields.objects(storageClass, "allowedTopologies")) {
      ObjectNode term = Json.object();
      for (ObjectNode label : Fields.objects(topology, "matchLabelExpressions")) {
        Json.list(term, "matchExpressions").add(label.deepCopy().put("operator", "In"));
      }
      terms.add(term);
    }
    return new NodeSelector(terms);
  }

  public boolean isUnrestricted() {
    return terms.isEmpty();
  }

  /** The requirements of all terms, for labels and for the name. */
  public Stream<ObjectNode> requirements() {
    return terms.stream()
        .flatMap(term ->
            Stream.concat(
                Fields.objects(term, "matchExpressions").stream(),
                Fields.objects(term, "matchFields").stream()));
  }

  public boolean matches(JsonNode node) {
    return isUnrestricted() || terms.stream().anyMatch(term -> matches(term, node));
  }

  private static boolean matches(JsonNode term, JsonNode node) {
    Map<String, String> fields = Map.of(NODE_NAME, Json.name(node));
    return PodSelector.matches(term, Meta.labels(node))
        && Fields.objects(term, "matchFields").stream()
            .allMatch(it -> PodSelector.holds(it, fields));
  }
}
