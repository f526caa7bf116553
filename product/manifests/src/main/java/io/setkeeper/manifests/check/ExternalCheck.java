package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.desired.ExternalPolicy;
import io.setkeeper.manifests.desired.ExternalRoutes;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.RoutableNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The check of a set whose annotations ask for external access, or for routable member names. */
final class ExternalCheck implements Check {

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return Stream.concat(horizons(set, scope), memberNames(set, scope)).distinct();
  }

  private static Stream<Diagnostic> horizons(DeclaredSet set, Scope scope) {
    if (!Json.has(set.item().tree(), "metadata", "annotations", Annotations.EXTERNAL)) {
      return Stream.empty();
    }
    ExternalAccess access;
    try {
      access = ExternalAccess.parse(Meta.annotation(set.item().tree(), Annotations.EXTERNAL));
    } catch (IllegalArgumentException e) {
      return Stream.of(
          CheckCode.EXTERNAL.error(
              set.item(),
              Annotations.EXTERNAL + ": " + e.getMessage(),
              "Correct the annotation (docs/deploy/external-access.md)"));
    }
    return access.pattern().isEmpty()
        ? leftOver(set, scope).stream()
        : Stream.of(
                protection(set),
                addresses(set, access),
                services(set, scope).filter(_ -> ExternalRoutes.lacks(set).isEmpty()),
                policy(set, scope))
            .flatMap(Optional::stream);
  }

  private static Optional<Diagnostic> protection(DeclaredSet set) {
    return ExternalRoutes.lacks(set)
        .filter(_ -> set.member().gaps().isEmpty())
        .map(lack ->
            CheckCode.EXTERNAL.error(
                set.item(),
                (set.is(ClusterRole.ROUTER)
                        ? "it has %s, but mongos %s"
                        : "it has %s, but mongod %s: the sidecar sets no horizons")
                    .formatted(Annotations.EXTERNAL, lack.cause()),
                "Run %s. Until then, do not expose the pods outside the cluster"
                    .formatted(lack.remedy())));
  }

  private static Optional<Diagnostic> addresses(DeclaredSet set, ExternalAccess access) {
    ExternalServices pods = ExternalRoutes.of(set);
    return pods.ordinals().stream()
        .filter(ordinal ->
            access.patterns(Set.of()).values().stream()
                .anyMatch(it -> it.address(ordinal).isEmpty()))
        .findFirst()
        .map(ordinal ->
            CheckCode.EXTERNAL.error(
                set.item(),
                "%s has no address for %s, and every member needs one"
                    .formatted(Annotations.EXTERNAL, pods.pod(ordinal)),
                "Add its address, or write a pattern with {ordinal}"));
  }

  private static Optional<Diagnostic> services(DeclaredSet set, Scope scope) {
    ExternalServices pods = ExternalRoutes.of(set);
    List<String> missing =
        pods
            .missing(
                ExternalRoutes.services(set, scope.objects()).stream().map(Item::tree).toList())
            .stream()
            .map(pods::pod)
            .toList();
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            CheckCode.EXTERNAL_SERVICE.warning(
                set.item(),
                "no Service in %s exposes %s: %s"
                    .formatted(
                        scope.place("Service"), String.join(", ", missing), pods.effectOfMissing()),
                "setkeeper modernize %s adds a Service for each pod".formatted(pods.option())));
  }

  private static Optional<Diagnostic> policy(DeclaredSet set, Scope scope) {
    return ExternalPolicy.obstacle(set, scope.objects())
        .map(policy ->
            CheckCode.NETWORK_POLICY.warning(
                policy,
                "it blocks external clients that connect through the pods' Services",
                "Add a rule for port %d, without `from` or with an ipBlock".formatted(set.port())));
  }

  private static Optional<Diagnostic> leftOver(DeclaredSet set, Scope scope) {
    List<String> open =
        ExternalRoutes.of(set)
            .open(ExternalRoutes.services(set, scope.objects()).stream().map(Item::tree).toList());
    return open.isEmpty() || ExternalRoutes.of(set).pattern().isPresent()
        ? Optional.empty()
        : Optional.of(
            CheckCode.EXTERNAL_SERVICE.warning(
                set.item(),
                "%s has no pattern, but these Services still expose its pods: %s"
                    .formatted(Annotations.EXTERNAL, String.join(", ", open)),
                "Name the horizons that stay. If none does, run setkeeper modernize --external none, and delete the Services in the cluster"));
  }

  private static Stream<Diagnostic> memberNames(DeclaredSet set, Scope scope) {
    Optional<RoutableNames> names;
    try {
      names =
          Fields.optional(set.item().tree(), "metadata", "annotations", Annotations.MEMBER_NAMES)
              .map(RoutableNames::parse);
    } catch (IllegalArgumentException e) {
      return Stream.of(wrongNames(set, Annotations.MEMBER_NAMES + ": " + e.getMessage()));
    }
    return names.flatMap(RoutableNames::pattern).stream()
        .flatMap(it -> memberNames(set, scope, it));
  }

  private static Stream<Diagnostic> memberNames(
      DeclaredSet set, Scope scope, AddressPattern pattern) {
    if (set.cluster().isPresent()) {
      return Stream.of(
          wrongNames(set, "a part of a sharded cluster can't have " + Annotations.MEMBER_NAMES));
    }
    ExternalServices pods = ExternalRoutes.of(set);
    return Stream.of(
            pods.ordinals().stream()
                .filter(ordinal -> pattern.address(ordinal).isEmpty())
                .findFirst()
                .map(it ->
                    wrongNames(
                        set, Annotations.MEMBER_NAMES + " has no address for " + pods.pod(it))),
            services(set, scope),
            policy(set, scope))
        .flatMap(Optional::stream);
  }

  private static Diagnostic wrongNames(DeclaredSet set, String problem) {
    return CheckCode.MEMBER_NAMES.error(
        set.item(), problem, "Correct the annotation (%s)".formatted(RoutableNames.DOCS));
  }
}
