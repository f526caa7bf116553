package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.text.Edit;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.StringNode;

/**
 * The rule for the governing Service. The members find each other by names. Only a headless Service
 * gives each pod a name, and the names must resolve before their pods are ready.
 */
public final class HeadlessService implements Rule.OfSet {
  private static final String FIELD = "publishNotReadyAddresses";
  private static final String ADDRESS = "clusterIP";
  private static final String NONE = "None";
  private static final String OLD = "service.alpha.kubernetes.io/tolerate-unready-endpoints";

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return bundle.find("Service", set.service(), set.item()).stream()
        .flatMap(service -> Stream.of(headless(service), publish(service), annotation(service)))
        .flatMap(Optional::stream);
  }

  /** Whether a Service gives each of its pods a name. */
  public static boolean isHeadless(Item service) {
    return Json.text(service.tree(), "spec", ADDRESS).equals(NONE);
  }

  /** Whether a Service of this type can be headless. */
  static boolean canBeHeadless(Item service) {
    String type = Json.text(service.tree(), "spec", "type");
    return type.isEmpty() || type.equals("ClusterIP");
  }

  private static Optional<Step> headless(Item service) {
    if (isHeadless(service) || !canBeHeadless(service)) {
      return Optional.empty();
    }
    JsonNode spec = service.tree().path("spec");
    Edit edit =
        spec.has(ADDRESS)
            ? new Edit.Replace(PodPaths.SPEC.appendProperty(ADDRESS), StringNode.valueOf(NONE))
            : new Edit.Put(PodPaths.SPEC, ADDRESS + ": " + NONE, Optional.of("selector"));
    return Optional.of(
        Step.of(
            service,
            edit,
            "%s: %s".formatted(ADDRESS, NONE),
            "only a headless Service gives each member a name"));
  }

  private static Optional<Step> publish(Item service) {
    if (Json.at(service.tree(), "spec", FIELD).asBoolean(false)) {
      return Optional.empty();
    }
    Edit edit =
        Json.has(service.tree(), "spec", FIELD)
            ? new Edit.Replace(PodPaths.SPEC.appendProperty(FIELD), BooleanNode.TRUE)
            : new Edit.Put(PodPaths.SPEC, FIELD + ": true", Optional.of("selector"));
    return Optional.of(
        Step.of(
            service,
            edit,
            FIELD + ": true",
            "a mongod must resolve its own name and the others' before its pod is ready"));
  }

  private static Optional<Step> annotation(Item service) {
    return AnnotationRemoval.remove(service, JsonPointer.compile("/metadata"), OLD)
        .map(edit ->
            Step.of(service, edit, "without the annotation " + OLD, FIELD + " replaced it"));
  }
}
