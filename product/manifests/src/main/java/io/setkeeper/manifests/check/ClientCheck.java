package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.desired.ClientAccess;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.network.PolicyRule;
import io.setkeeper.manifests.network.PolicyRule.Direction;
import io.setkeeper.manifests.network.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The check that NetworkPolicies let in the clients that the files show. */
final class ClientCheck implements Check {

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    List<Item> policies =
        ClientAccess.policies(set, scope.objects()).filter(Direction.INGRESS::isLimitedBy).toList();
    if (policies.isEmpty()) {
      return Stream.empty();
    }
    List<Diagnostic> findings = new ArrayList<>();
    List<PolicyRule> rules = PolicyRule.all(set, policies, Direction.INGRESS);
    if (rules.stream().noneMatch(rule -> rule.isForAll() && rule.allows(set.port()))) {
      ClientAccess.outside(set, scope.objects())
          .forEach(service ->
              findings.add(
                  CheckCode.NETWORK_POLICY.warning(
                      policies.getFirst(),
                      "it cuts off the clients that come through %s".formatted(service),
                      "Add a rule without `from` for port %d".formatted(set.port()))));
    }
    List<String> closed =
        ClientAccess.otherPorts(set).stream()
            .filter(port ->
                rules.stream().noneMatch(rule -> !rule.isOnlyForProbes() && rule.allows(port)))
            .map(Port::toString)
            .toList();
    if (!closed.isEmpty()) {
      findings.add(
          CheckCode.NETWORK_POLICY.warning(
              policies.getFirst(),
              "it closes port %s of the pods, which another container serves"
                  .formatted(String.join(", ", closed)),
              "Add a rule for that port"));
    }
    return findings.stream();
  }
}
