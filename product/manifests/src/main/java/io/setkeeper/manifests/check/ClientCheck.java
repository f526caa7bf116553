package io.setkeeper.manifests.check;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.rule.ClientAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The check that NetworkPolicies let in the clients that the files show. */
final class ClientCheck implements Check {
  private static final String NAME = "network-policy";

  @Override
  public Stream<Finding> findings(DeclaredSet set, Scope scope) {
    List<Item> policies = ClientAccess.policies(set, scope.objects()).toList();
    if (policies.isEmpty()) {
      return Stream.empty();
    }
    List<Finding> findings = new ArrayList<>();
    if (policies.stream().noneMatch(policy -> isOpen(policy, set.port()))) {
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
    Set<Integer> closed = ClientAccess.otherPorts(set);
    closed.removeIf(port -> policies.stream().anyMatch(policy -> names(policy, port)));
    if (!closed.isEmpty()) {
      findings.add(
          Finding.warning(
              NAME,
              policies.getFirst(),
              "it closes port %s of the pods, which another container serves"
                  .formatted(closed.toString().replaceAll("[\\[\\]]", "")),
              "Add a rule for that port"));
    }
    return findings.stream();
  }

  /** Whether a policy lets everybody connect to a port. */
  private static boolean isOpen(Item policy, int port) {
    return rules(policy).anyMatch(rule -> rule.path("from").isEmpty() && hasPort(rule, port));
  }

  private static boolean names(Item policy, int port) {
    return rules(policy).anyMatch(rule -> hasPort(rule, port));
  }

  private static Stream<? extends JsonNode> rules(Item policy) {
    return Fields.objects(policy.tree(), "spec", "ingress").stream();
  }

  private static boolean hasPort(JsonNode rule, int port) {
    return rule.path("ports").isEmpty()
        || Fields.objects(rule, "ports").stream()
            .anyMatch(p -> !p.path("port").isNumber() || p.path("port").asInt() == port);
  }
}
