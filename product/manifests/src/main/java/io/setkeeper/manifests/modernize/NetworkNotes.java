package io.setkeeper.manifests.modernize;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.network.AddressFamilies;
import io.setkeeper.manifests.network.Ipv6Options;
import io.setkeeper.manifests.network.PolicyRule;
import io.setkeeper.manifests.network.PolicyRule.Direction;
import io.setkeeper.manifests.rule.ClientAccess;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The notes on the network of a set. */
final class NetworkNotes {
  private NetworkNotes() {}

  static Stream<Note> of(Bundle before, Bundle after, DeclaredSet set, ModernizeOptions options) {
    return Stream.concat(
        Stream.of(rollout(before, after, set), unchanged(set, options)).flatMap(Optional::stream),
        options.network().ports().stream().flatMap(port -> closed(after, set, port).stream()));
  }

  /** A mongod with IPv6 tries only the first address of a member, and that may be IPv6. */
  private static Optional<Note> rollout(Bundle before, Bundle after, DeclaredSet set) {
    boolean isNew =
        before
            .find("StatefulSet", set.name(), set.item())
            .flatMap(old -> DeclaredSet.of(old, before))
            .filter(old -> !hasIpv6(old) && hasIpv6(set))
            .isPresent();
    return after
        .find("Service", set.service(), set.item())
        .filter(service -> isNew && new AddressFamilies(service.tree()).mayBeDual())
        .map(
            service ->
                Note.of(
                    service,
                    "if the set runs already: a mongod with --ipv6 does not reach those without it"
                        + " through a Service of both families. Give the Service only IPv4 until"
                        + " all pods are replaced (docs/deploy/networking.md#ipv6)"));
  }

  private static Optional<Note> unchanged(DeclaredSet set, ModernizeOptions options) {
    return (options.network().ipv6() || options.network().ipv6Cluster()) && !hasIpv6(set)
        ? Optional.of(
            Note.of(
                set.item(),
                "mongod's options are not all in these files, or can't be edited there: add --ipv6 yourself, unless mongod has it"))
        : Optional.empty();
  }

  private static boolean hasIpv6(DeclaredSet set) {
    return new Ipv6Options(set.member()).isOn();
  }

  private static Optional<Note> closed(Bundle after, DeclaredSet set, int port) {
    List<Item> policies =
        ClientAccess.policies(set, after).filter(Direction.INGRESS::isLimitedBy).toList();
    return PolicyRule.all(set, policies, Direction.INGRESS).stream()
            .anyMatch(rule -> rule.mayBeForMembers() && rule.allows(port))
        ? Optional.empty()
        : policies.stream()
            .findFirst()
            .map(
                policy ->
                    Note.of(
                        policy,
                        "it is also for other pods, or has no rule for mongod's port: allow port %d yourself"
                            .formatted(port)));
  }
}
