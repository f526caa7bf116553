package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.desired.ClientAccess;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.network.AddressFamilies;
import io.setkeeper.manifests.network.Ipv6Options;
import io.setkeeper.manifests.network.Mesh;
import io.setkeeper.manifests.network.PolicyRule;
import io.setkeeper.manifests.network.PolicyRule.Direction;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The check of a set in a service mesh: its NetworkPolicies, and the proxy in its pods. */
final class MeshCheck implements Check {

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    Mesh mesh = Mesh.of(set, scope.objects());
    List<Item> policies = ClientAccess.policies(set, scope.objects()).toList();
    boolean areAll = !ClientAccess.hasUnknownPolicy(set, scope.objects());
    return Stream.of(
            mesh.tunnel(set.port())
                .flatMap(it -> cut(set, policies, Direction.INGRESS, it, areAll)),
            mesh.tunnel(set.port()).flatMap(it -> cut(set, policies, Direction.EGRESS, it, areAll)),
            probes(set, policies, scope).filter(_ -> mesh.isAmbient()),
            mesh.shortLivedProxy().map(proxy -> endsEarly(set, proxy)))
        .flatMap(Optional::stream);
  }

  /** Without a rule for mongod's port, the files may lack the policy that is meant for the set. */
  private static Optional<Diagnostic> cut(
      DeclaredSet set,
      List<Item> policies,
      Direction direction,
      Mesh.Tunnel tunnel,
      boolean areAll) {
    List<PolicyRule> rules =
        PolicyRule.all(set, policies, direction).stream()
            .filter(PolicyRule::mayBeForMembers)
            .toList();
    if (rules.stream().anyMatch(rule -> rule.allows(tunnel.port()))) {
      return Optional.empty();
    }
    String problem =
        "it cuts the members off from each other: under %s, they connect to port %d"
            .formatted(tunnel.mesh(), tunnel.port());
    String remedy =
        "Allow %s on port %d wherever you allow port %d"
            .formatted(direction.field(), tunnel.port(), set.port());
    return rules.stream()
        .filter(rule -> areAll && rule.allows(set.port()))
        .findFirst()
        .map(rule -> CheckCode.NETWORK_POLICY.error(rule.policy(), problem, remedy))
        .or(() ->
            first(policies, direction)
                .map(it -> CheckCode.NETWORK_POLICY.warning(it, problem, remedy)));
  }

  /** Some network plugins let the probes pass all the same. */
  private static Optional<Diagnostic> probes(DeclaredSet set, List<Item> policies, Scope scope) {
    List<String> sources = sources(set, scope);
    return PolicyRule.all(set, policies, Direction.INGRESS).stream()
            .anyMatch(rule -> sources.stream().anyMatch(rule::letsProbesIn))
        ? Optional.empty()
        : first(policies, Direction.INGRESS)
            .map(policy ->
                CheckCode.NETWORK_POLICY.warning(
                    policy,
                    "it may keep out the kubelet's probes and hooks: under Istio's ambient mode, they come from "
                        + sources.getFirst(),
                    "Add a rule with that ipBlock"));
  }

  /** The addresses from which the probes may come. */
  private static List<String> sources(DeclaredSet set, Scope scope) {
    if (ClientAccess.services(set, scope.objects())
        .anyMatch(service -> new AddressFamilies(service.tree()).beginWithIpv6())) {
      return List.of(Mesh.PROBES_IPV6);
    }
    return new Ipv6Options(set.member()).isOn()
        ? List.of(Mesh.PROBES_IPV4, Mesh.PROBES_IPV6)
        : List.of(Mesh.PROBES_IPV4);
  }

  private static Optional<Item> first(List<Item> policies, Direction direction) {
    return policies.stream().filter(direction::isLimitedBy).findFirst();
  }

  private static Diagnostic endsEarly(DeclaredSet set, Mesh.Proxy proxy) {
    return CheckCode.SERVICE_MESH.warning(
        set.item(),
        ("its pods get the proxy of %s. Unless that is a native sidecar, it stops before a"
                + " primary has stepped down")
            .formatted(proxy.mesh()),
        "Give the pods the annotation %s: \"true\" (docs/deploy/networking.md#service-meshes)"
            .formatted(proxy.annotation()));
  }
}
