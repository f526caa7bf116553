package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.text.Edit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * The rule that replaces an apiVersion that Kubernetes has removed. Its successor has the same
 * fields.
 */
final class ApiVersions implements Rule {
  private static final JsonPointer FIELD = JsonPointer.compile("/apiVersion");

  private static final JsonPointer SELECTOR = JsonPointer.compile("/spec/selector");

  /**
   * The successor of an apiVersion.
   *
   * @param old a pattern for the old apiVersion
   * @param gone the first version of Kubernetes without it
   */
  private record Successor(String kind, String old, String now, String gone) {}

  private static final List<Successor> SUCCESSORS =
      List.of(
          new Successor("StatefulSet", "apps/v1beta[12]|extensions/v1beta1", "apps/v1", "1.16"),
          new Successor(
              "StorageClass", "storage.k8s.io/v1(alpha1|beta1)", "storage.k8s.io/v1", "1.22"),
          new Successor(
              "(Cluster)?Role(Binding)?",
              "rbac.authorization.k8s.io/v1(alpha1|beta1)",
              "rbac.authorization.k8s.io/v1",
              "1.22"),
          new Successor("NetworkPolicy", "extensions/v1beta1", "networking.k8s.io/v1", "1.16"));

  @Override
  public Stream<Step> due(Bundle bundle, ModernizeOptions options) {
    return bundle.items().stream().flatMap(item -> step(item, bundle, options).stream());
  }

  private static Optional<Step> step(Item item, Bundle bundle, ModernizeOptions options) {
    if (item.is("PodDisruptionBudget")) {
      return budget(item, options);
    }
    if (item.is("StatefulSet") && DeclaredSet.of(item, bundle).isEmpty()) {
      return Optional.empty();
    }
    return SUCCESSORS.stream()
        .filter(s -> item.kind().matches(s.kind) && item.apiVersion().matches(s.old))
        .findFirst()
        .map(s ->
            step(
                item,
                s.now,
                "Kubernetes %s removed %s".formatted(s.gone, item.apiVersion()) + defaults(item)));
  }

  private static String defaults(Item item) {
    return item.apiVersion().equals("apps/v1beta1")
        ? "; in apps/v1, a change of the template restarts the pods, the highest ordinal first,"
            + " unless updateStrategy is OnDelete"
        : "";
  }

  /**
   * The step for a PodDisruptionBudget. An empty selector selected no pod in v1beta1, and selects
   * every pod of the namespace in v1. Without a selector it selects none in both.
   */
  private static Optional<Step> budget(Item item, ModernizeOptions options) {
    String right = options.budgetVersion();
    if (item.apiVersion().equals(right)) {
      return Optional.empty();
    }
    boolean isNew = right.equals("policy/v1");
    Step version =
        step(
            item,
            right,
            !item.apiVersion().matches("policy/v1(beta1)?")
                ? "no cluster serves a PodDisruptionBudget with " + item.apiVersion()
                : isNew
                    ? "Kubernetes 1.25 removed policy/v1beta1"
                    : "Kubernetes has policy/v1 from 1.21 on");
    JsonNode selector = item.tree().at(SELECTOR);
    return Optional.of(
        isNew && selector.isObject() && selector.isEmpty()
            ? new Step(
                item,
                List.of(version.edits().getFirst(), new Edit.Remove(SELECTOR)),
                version.what() + ", without its empty selector",
                version.why() + "; in policy/v1 an empty selector selects every pod")
            : version);
  }

  private static Step step(Item item, String now, String why) {
    return Step.of(
        item,
        new Edit.Replace(FIELD, StringNode.valueOf(now)),
        "apiVersion %s in place of %s".formatted(now, item.apiVersion()),
        why);
  }
}
