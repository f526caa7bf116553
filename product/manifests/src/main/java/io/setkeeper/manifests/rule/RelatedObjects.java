package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.text.Yaml;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The objects around a set's pods: a Service for the primary and a PodDisruptionBudget. */
public final class RelatedObjects {
  private RelatedObjects() {}

  /** The objects of a kind in the set's namespace. */
  static Stream<Item> of(String kind, DeclaredSet set, Bundle bundle) {
    return bundle.items(kind).filter(i -> bundle.together(i, set.item()));
  }

  /** Whether an object selects the pods of a set. */
  static boolean selects(DeclaredSet set, Item item) {
    Optional<Map<String, String>> wanted = item.text().selector();
    return wanted.isPresent() && Fields.matches(wanted.get(), set.labels());
  }

  /** Whether a Service selects the pods of a set, or those of them that have a certain role. */
  static boolean leadsTo(DeclaredSet set, Item service) {
    return service
        .text()
        .selector()
        .filter(wanted ->
            wanted.entrySet().stream()
                .allMatch(label ->
                    label.getKey().equals(Labels.ROLE)
                        || label.getValue().equals(set.labels().get(label.getKey()))))
        .isPresent();
  }

  static boolean needsNoPrimaryService(DeclaredSet set, Bundle bundle) {
    return set.isBehindRouters()
        || of("Service", set, bundle)
            .filter(service -> leadsTo(set, service))
            .flatMap(service -> service.text().selector().stream())
            .anyMatch(wanted -> "primary".equals(wanted.get(Labels.ROLE)));
  }

  static String primaryService(DeclaredSet set, ModernizeOptions options) {
    return Names.head("v1", "Service", set)
        + """
        spec:
          ports:
          - name: mongodb
            port: %d
          selector:
            %s: primary
        """
            .formatted(set.port(), Labels.ROLE)
        + Yaml.map(set.ownLabels(), 4)
        + "\n";
  }

  /** The disruption budgets that cover the set's pods. */
  public static Stream<Item> budgets(DeclaredSet set, Bundle bundle) {
    return of("PodDisruptionBudget", set, bundle).filter(budget -> selects(set, budget));
  }

  static boolean hasBudget(DeclaredSet set, Bundle bundle) {
    return budgets(set, bundle).findAny().isPresent();
  }

  static String budget(DeclaredSet set, ModernizeOptions options) {
    return Names.head(ApiVersions.budgetVersion(options), "PodDisruptionBudget", set)
        + "spec:\n  maxUnavailable: 1\n  selector:\n    matchLabels:\n"
        + Yaml.map(set.ownLabels(), 6)
        + "\n";
  }
}
