package io.setkeeper.manifests.check;

import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.network.PolicyRule;
import io.setkeeper.manifests.network.PolicyRule.Direction;
import io.setkeeper.manifests.network.Port;
import io.setkeeper.manifests.rule.ClientAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The check that NetworkPolicies let in the clients that the files show. */
final class ClientCheck implements Check {
  private static final String NAME = "network-policy";

  @Override
  public Stream<Finding> findings(DeclaredSet set, Scope scope) {
    List<Item> policies =
        ClientAccess.policies(set, scope.objects()).filter(Direction.INGRESS::isLimitedBy).toList();
    if (policies.isEmpty()) {
      return Stream.empty();
    }
    List<Finding> findings = new ArrayList<>();
    List<PolicyRule> rules = PolicyRule.all(set, policies, Direction.INGRESS);
    if (rules.stream().noneMatch(rule -> rule.isForAll() && rule.allows(set.port()))) {
      ClientAccess.outside(set, scope.objects())
          .forEach(
              service ->
                  findings.add(
                      Finding.warning(
                          NAME,
                          policies.getFirst(),
                          "it cuts off the clients that come through %s".formatted(service),
                          "Add a rule without `from` for port %d".formatted(set.port()))));
    }
    List<String> closed =
        ClientAccess.otherPorts(set).stream()
            .filter(
                port ->
                    rules.stream().noneMatch(rule -> !rule.isOnlyForProbes() && rule.allows(port)))
            .map(Port::toString)
            .toList();
    if (!closed.isEmpty()) {
      findings.add(
          Finding.warning(
              NAME,
              policies.getFirst(),
              "it closes port %s of the pods, which another container serves"
                  .formatted(String.join(", ", closed)),
              "Add a rule for that port"));
    }
    return findings.stream();
  }
}
