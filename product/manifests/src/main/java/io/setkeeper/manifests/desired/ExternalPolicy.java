package io.setkeeper.manifests.desired;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.network.PolicyRule;
import io.setkeeper.manifests.text.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The NetworkPolicy that lets clients from outside reach mongod's port. Policies add up, so it is
 * an object of its own, and the others stay as they are. It names no source, because nodes and load
 * balancers replace a client's address with theirs.
 */
public final class ExternalPolicy {
  private ExternalPolicy() {}

  /** The policy that cuts off the pods' NodePorts or load balancers; empty if none does. */
  public static Optional<Item> obstacle(DeclaredSet set, Bundle bundle) {
    List<Item> policies =
        ClientAccess.policies(set, bundle)
            .filter(PolicyRule.Direction.INGRESS::isLimitedBy)
            .toList();
    boolean isNeeded =
        ExternalRoutes.services(set, bundle).stream()
            .anyMatch(it -> PodService.typeOf(it.tree()) != ExternalServices.Type.ClusterIP);
    boolean isOpen =
        PolicyRule.all(set, policies, PolicyRule.Direction.INGRESS).stream()
            .anyMatch(rule -> rule.allows(set.port()) && rule.mayBeForOutside());
    return policies.stream().findFirst().filter(_ -> isNeeded && !isOpen);
  }

  /** The name of the policy of a StatefulSet. */
  public static String name(String statefulSet) {
    return statefulSet + "-external";
  }

  static Stream<Desired> desired(DeclaredSet set, Bundle bundle, boolean removesAll) {
    String name = name(set.name());
    if (removesAll) {
      return Stream.of(
          new Desired.Absence(
              it -> it.is("NetworkPolicy") && it.name().equals(name),
              "removed; also run kubectl delete networkpolicy " + name,
              "external access is disabled"));
    }
    if (ExternalRoutes.of(set).pattern().isEmpty()) {
      return Stream.empty();
    }
    String spec =
        """
        spec:
          podSelector:
            matchLabels:
        %s
          policyTypes:
          - Ingress
          ingress:
          # For every source. To limit them, add `from` with an ipBlock.
          - ports:
            - port: %d
        """
            .formatted(Yaml.map(set.ownLabels(), 6), set.port());
    return obstacle(set, bundle).stream()
        .map(other ->
            DesiredObject.of(
                    DesiredObject.head("networking.k8s.io/v1", "NetworkPolicy", name, set),
                    () -> spec,
                    "%s would block external clients".formatted(other))
                .withDetail("which opens port %d for every source".formatted(set.port())));
  }
}
