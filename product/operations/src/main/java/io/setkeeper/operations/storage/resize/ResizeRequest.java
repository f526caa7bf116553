package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.CommandException;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the user asks for.
 *
 * @param storage the size of each member's volume; empty to keep it
 * @param storageClass the StorageClass; empty to keep it
 * @param claimTemplate the claim template; empty if there is only one
 * @param recreate whether the members may move onto new volumes
 * @param suspended whether Argo CD or Flux leaves the StatefulSet alone now
 */
public record ResizeRequest(
    Optional<Quantity> storage,
    Optional<String> storageClass,
    Optional<String> claimTemplate,
    boolean recreate,
    boolean suspended) {

  /** The volumes that this means for a StatefulSet. */
  DesiredVolume of(JsonNode statefulSet) {
    ObjectNode template = template(statefulSet);
    Quantity current =
        ExpandedStorage.of(statefulSet)
            .filter(it -> it.claimTemplate().equals(Json.name(template)))
            .map(ExpandedStorage::size)
            .orElseGet(() -> Pvcs.requested(template));
    return new DesiredVolume(Json.name(template), storage.orElse(current), storageClass);
  }

  private ObjectNode template(JsonNode statefulSet) {
    List<ObjectNode> templates = new StatefulSetObject(statefulSet).claimTemplates();
    List<String> names = templates.stream().map(Json::name).toList();
    if (templates.isEmpty()) {
      throw new BlockedException(VolumeReason.NO_CLAIM_TEMPLATES.with());
    }
    if (claimTemplate.isEmpty() && templates.size() > 1) {
      throw new BlockedException(VolumeReason.SEVERAL_CLAIM_TEMPLATES.with(names));
    }
    String name = claimTemplate.orElse(names.getFirst());
    if (!names.contains(name)) {
      throw new BlockedException(VolumeReason.UNKNOWN_CLAIM_TEMPLATE.with(name, names));
    }
    return templates.get(names.indexOf(name));
  }

  /** This request as a fact, for a remedy that repeats it. */
  StepReason asFact() {
    return VolumeReason.REQUEST.with(
        storage.map(VolumeReason.WITH_SIZE::with).stream().toList(),
        storageClass.map(VolumeReason.WITH_CLASS::with).stream().toList(),
        claimTemplate.map(VolumeReason.WITH_PVC::with).stream().toList(),
        recreate ? List.of(VolumeReason.WITH_NEW_VOLUMES.with()) : List.of());
  }

  /** Parses the value of {@code --storage}. */
  public static Quantity parseSize(String text) {
    return Quantity.parse(text)
        .filter(size -> size.bytes() > 0)
        .orElseThrow(() ->
            new CommandException(
                "--storage %s is not a size".formatted(text),
                "Write it as in a manifest, such as 200Gi or 1Ti"));
  }
}
