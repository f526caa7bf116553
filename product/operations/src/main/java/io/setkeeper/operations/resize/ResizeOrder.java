package io.setkeeper.operations.resize;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.remote.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the user asks for.
 *
 * @param storage the size of each member's volume; empty to keep it
 * @param storageClass the StorageClass; empty to keep it
 * @param claim the claim template; empty if there is only one
 * @param anew whether the members may move onto new volumes
 * @param suspended whether Argo CD or Flux leaves the StatefulSet alone now
 */
public record ResizeOrder(
    Optional<Quantity> storage,
    Optional<String> storageClass,
    Optional<String> claim,
    boolean anew,
    boolean suspended) {

  /** The volumes that this means for a StatefulSet. */
  WantedVolume of(JsonNode statefulSet) {
    ObjectNode template = template(statefulSet);
    return new WantedVolume(
        Json.name(template),
        storage.orElseGet(() -> WantedVolume.requested(template)),
        storageClass);
  }

  private ObjectNode template(JsonNode statefulSet) {
    List<ObjectNode> templates = Fields.objects(statefulSet, "spec", "volumeClaimTemplates");
    List<String> names = templates.stream().map(Json::name).toList();
    if (templates.isEmpty()) {
      throw new Refusal(
          "StatefulSet %s has no volumeClaimTemplates: its data is on a volume that Kubernetes does not manage"
              .formatted(Json.name(statefulSet)),
          "Give that volume more space where it is, such as on the node's disk");
    }
    if (claim.isEmpty() && templates.size() > 1) {
      throw new Refusal(
          "StatefulSet %s has several claim templates".formatted(Json.name(statefulSet)),
          "Name one of %s: --claim NAME".formatted(names));
    }
    return templates.stream()
        .filter(template -> claim.isEmpty() || claim.get().equals(Json.name(template)))
        .findFirst()
        .orElseThrow(
            () ->
                new Refusal(
                    "StatefulSet %s has no claim template %s"
                        .formatted(Json.name(statefulSet), claim.orElse("")),
                    "There are: " + names));
  }

  /** The options that ask for the same on new volumes. */
  String optionsAnew() {
    return options() + " --new-volumes";
  }

  /** The options that ask for the same, and say that no other program interferes. */
  String optionsSuspended() {
    return (anew ? optionsAnew() : options()) + " --suspended";
  }

  private String options() {
    return Stream.of(
            storage.map(size -> "--storage " + size),
            storageClass.map(name -> "--class " + name),
            claim.map(name -> "--claim " + name))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(" "));
  }
}
