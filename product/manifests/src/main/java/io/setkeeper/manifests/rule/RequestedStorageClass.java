package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.Scalars;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * The rule that gives the PVCs the StorageClass that the user asks for. Without that option they
 * stay as they are, also if an annotation names the class: Kubernetes still honours it, and a
 * changed claim template would mean to create a running StatefulSet again.
 */
final class RequestedStorageClass implements Rule.OfSet {
  private static final String FIELD = "storageClassName";

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return options.storageClass().stream()
        .flatMap(wanted ->
            IntStream.range(0, set.pvcs().size())
                .mapToObj(i -> step(set.item(), PodPaths.CLAIM_TEMPLATES.appendIndex(i), wanted))
                .flatMap(Optional::stream));
  }

  private static Optional<Step> step(Item item, JsonPointer at, String wanted) {
    JsonNode pvc = item.tree().at(at);
    List<Edit> edits = new ArrayList<>();
    AnnotationRemoval.remove(item, at.appendProperty("metadata"), WellKnownKeys.BETA_STORAGE_CLASS)
        .ifPresent(edits::add);
    if (!wanted.equals(Json.text(pvc, "spec", FIELD))) {
      edits.add(set(at.appendProperty("spec"), pvc, wanted));
    }
    return edits.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Step(
                item,
                edits,
                "PVC template %s: %s %s".formatted(Json.name(pvc), FIELD, wanted),
                "requested with --storage-class"
                    + PvcStorageClasses.of(pvc)
                        .filter(now -> !now.equals(wanted))
                        .map(now -> ", in place of " + now)
                        .orElse("")));
  }

  private static Edit set(JsonPointer spec, JsonNode pvc, String name) {
    return Json.has(pvc, "spec", FIELD)
        ? new Edit.Replace(spec.appendProperty(FIELD), StringNode.valueOf(name))
        : new Edit.Put(spec, FIELD + ": " + Scalars.text(name), Optional.of("resources"));
  }
}
