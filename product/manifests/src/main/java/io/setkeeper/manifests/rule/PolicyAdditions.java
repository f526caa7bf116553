package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.desired.ClientAccess;
import io.setkeeper.manifests.desired.ExternalPolicy;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.network.Ipv6Options;
import io.setkeeper.manifests.network.Mesh;
import io.setkeeper.manifests.network.PolicyRule;
import io.setkeeper.manifests.network.PolicyRule.Direction;
import io.setkeeper.manifests.text.Edit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rule that adds to the NetworkPolicies of a set what its mesh needs, and the ports that the
 * user names. A port is added only for the clients of mongod, or of its routers. A policy that
 * selects more than the StatefulSet does stays as it is: a change would open other pods, too. So
 * does the {@link ExternalPolicy}, which is for every source.
 */
final class PolicyAdditions implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    List<Item> all = ClientAccess.policies(set, bundle).toList();
    List<PolicyRule> ingress = PolicyRule.all(set, all, Direction.INGRESS);
    List<PolicyRule> egress = PolicyRule.all(set, all, Direction.EGRESS);
    Mesh mesh = Mesh.of(set, bundle);
    return Stream.of(
            options.network().ports().stream()
                .flatMap(
                    port -> allow(forNamedPort(set, ingress, port), port, "--allow-port names it")),
            clientRule(set, ingress, options.network().ports()).stream(),
            mesh.tunnel(set.port()).stream()
                .flatMap(tunnel ->
                    Stream.of(ingress, egress)
                        .flatMap(rules -> allow(ofMongod(rules), tunnel.port(), why(tunnel)))),
            probes(set, ingress, mesh).stream())
        .flatMap(steps -> steps);
  }

  private static String why(Mesh.Tunnel tunnel) {
    return "under %s, the connections to every port of the pods arrive at this one"
        .formatted(tunnel.mesh());
  }

  /** Behind routers, mongod's rule admits no client, so the port needs the clients' rule, too. */
  private static Stream<PolicyRule> forNamedPort(
      DeclaredSet set, List<PolicyRule> ingress, int port) {
    return needsClientRule(set, port)
        ? Stream.concat(ofClients(set, ingress), ofMongod(ingress))
        : ofMongod(ingress);
  }

  private static boolean needsClientRule(DeclaredSet set, int port) {
    return ClientAccess.isForClusterOnly(set) && port != set.port() && !Mesh.isTunnel(port);
  }

  /** The rules beside mongod's that admit the clients, or open the sidecar's port. */
  private static Stream<PolicyRule> ofClients(DeclaredSet set, List<PolicyRule> ingress) {
    List<Item> policies = ofMongod(ingress).map(PolicyRule::policy).toList();
    return ingress.stream()
        .filter(rule -> policies.contains(rule.policy()) && !rule.allows(set.port()))
        .filter(rule -> !rule.isOnlyForProbes())
        .filter(rule -> rule.isForClientNamespaces() || rule.allows(set.keeperPort()));
  }

  /** Adds the clients' rule if a port needs it. It can't exist earlier: no port means all ports. */
  private static Optional<Step> clientRule(
      DeclaredSet set, List<PolicyRule> ingress, List<Integer> named) {
    List<Integer> ports = named.stream().filter(it -> needsClientRule(set, it)).distinct().toList();
    if (ports.isEmpty() || ofClients(set, ingress).findAny().isPresent()) {
      return Optional.empty();
    }
    return ofMongod(ingress)
        .findFirst()
        .map(rule ->
            Step.of(
                rule.policy(),
                new Edit.Append(rule.at().head(), ClientAccess.clientRule(ports)),
                "ingress from the clients on port "
                    + ports.stream().map(String::valueOf).collect(Collectors.joining(", ")),
                "--allow-port names it"));
  }

  private static Stream<Step> allow(Stream<PolicyRule> rules, int port, String why) {
    return rules
        .filter(rule -> !rule.allows(port))
        .map(rule ->
            Step.of(
                rule.policy(),
                new Edit.Append(rule.at().appendProperty("ports"), "port: " + port),
                "%s also on port %d".formatted(rule.direction().field(), port),
                why));
  }

  /** A policy that lets the probes in over IPv4 is ready for the mesh, and stays so with IPv6. */
  private static Optional<Step> probes(DeclaredSet set, List<PolicyRule> ingress, Mesh mesh) {
    boolean isReady =
        ingress.stream()
            .filter(rule -> mesh.isAmbient() || rule.isOnlyForProbes())
            .anyMatch(rule -> rule.letsProbesIn(Mesh.PROBES_IPV4));
    if (!isReady && mesh.isAmbient()) {
      return probesFrom(ingress, Mesh.PROBES_IPV4);
    }
    return isReady
            && new Ipv6Options(set.member()).isOn()
            && ingress.stream().noneMatch(rule -> rule.letsProbesIn(Mesh.PROBES_IPV6))
        ? probesFrom(ingress, Mesh.PROBES_IPV6)
        : Optional.empty();
  }

  private static Optional<Step> probesFrom(List<PolicyRule> ingress, String address) {
    return ofMongod(ingress)
        .findFirst()
        .map(rule ->
            Step.of(
                rule.policy(),
                new Edit.Append(
                    rule.at().head(), "from:\n- ipBlock:\n    cidr: %s\n".formatted(address)),
                "ingress also from " + address,
                "under Istio's ambient mode, the kubelet's probes and hooks come from there"));
  }

  private static Stream<PolicyRule> ofMongod(List<PolicyRule> rules) {
    return rules.stream()
        .filter(rule -> rule.allows(rule.set().port()) && !rule.isOnlyForProbes())
        .filter(rule -> !rule.policy().name().equals(ExternalPolicy.name(rule.set().name())))
        .filter(rule ->
            Fields.matches(
                rule.set().selector(),
                Fields.strings(rule.policy().tree(), "spec", "podSelector", "matchLabels")));
  }
}
