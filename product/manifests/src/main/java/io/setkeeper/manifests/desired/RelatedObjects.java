package io.setkeeper.manifests.desired;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.sharding.ClusterRole;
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
  public static Stream<Item> of(String kind, DeclaredSet set, Bundle bundle) {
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

  /** Behind routers, clients must not reach the primary. */
  static Optional<DesiredObject> primaryService(DeclaredSet set, Bundle bundle) {
    if (set.isBehindRouters()) {
      return Optional.empty();
    }
    boolean isCovered =
        ClientAccess.services(set, bundle)
            .flatMap(service -> service.text().selector().stream())
            .anyMatch(wanted -> "primary".equals(wanted.get(Labels.ROLE)));
    return Optional.of(
        DesiredObject.of(
                DesiredObject.head("v1", "Service", set.name() + "-primary", set),
                () ->
                    """
                    spec:
                      ports:
                      - name: mongodb
                        port: %d
                      selector:
                        %s: primary
                    %s
                    """
                        .formatted(set.port(), Labels.ROLE, Yaml.map(set.ownLabels(), 4)),
                "for clients that can't follow a replica set by themselves; it selects by the label"
                    + " setkeeper.io/role, which the sidecar sets")
            .withDetail("which follows the primary")
            .withIsCovered(isCovered));
  }

  /** The disruption budgets that cover the set's pods. */
  public static Stream<Item> budgets(DeclaredSet set, Bundle bundle) {
    return of("PodDisruptionBudget", set, bundle).filter(budget -> selects(set, budget));
  }

  static DesiredObject budget(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return DesiredObject.of(
            DesiredObject.head(options.budgetVersion(), "PodDisruptionBudget", set.name(), set),
            () ->
                """
                spec:
                  maxUnavailable: 1
                  selector:
                    matchLabels:
                %s
                """
                    .formatted(Yaml.map(set.ownLabels(), 6)),
            "a drain must not stop " + (set.is(ClusterRole.ROUTER) ? "all routers" : "a majority"))
        .withDetail("one pod at a time")
        .withIsCovered(budgets(set, bundle).findAny().isPresent());
  }
}
