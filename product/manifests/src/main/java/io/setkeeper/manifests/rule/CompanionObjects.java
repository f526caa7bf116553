package io.setkeeper.manifests.rule;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The rule that adds missing objects beside the StatefulSet. A set needs them, or is better off
 * with them.
 */
final class CompanionObjects implements Rule.OfSet {
  private static final List<Companion> ALL =
      List.of(
          new Companion(
              "ServiceAccount",
              "",
              "the identity of the pods",
              Permissions::hasAccount,
              Permissions::account),
          new Companion(
              "Role",
              "",
              "the permissions that the sidecar needs, and no others",
              Permissions::hasRole,
              Permissions::role),
          new Companion(
              "RoleBinding",
              "",
              "it grants the Role to the pods' ServiceAccount",
              Permissions::hasBinding,
              Permissions::binding),
          new Companion(
              "Service",
              "which follows the primary",
              "for clients that can't follow a replica set by themselves; it selects by the label"
                  + " setkeeper.io/role, which the sidecar sets",
              RelatedObjects::needsNoPrimaryService,
              RelatedObjects::primaryService),
          new Companion(
              "PodDisruptionBudget",
              "one pod at a time",
              "a drain must not stop a majority",
              RelatedObjects::hasBudget,
              RelatedObjects::budget),
          new Companion(
              "NetworkPolicy",
              "",
              "only pods in the same namespace, and in namespaces with the label"
                  + " setkeeper.io/client: \"true\", can connect to the mongods; label the"
                  + " namespaces of your clients. Prometheus needs a policy of its own",
              (set, bundle) ->
                  ClientAccess.isForClusterOnly(set) || ClientAccess.needsNoPolicy(set, bundle),
              ClientAccess::policy),
          new Companion(
              "NetworkPolicy",
              "",
              "only the pods of the sharded cluster can connect to these mongods; a client that bypasses the routers can lose its writes",
              ClientAccess::needsNoPolicy,
              ClientAccess::policy));

  private static final List<Companion> OF_ROUTERS =
      List.of(
          new Companion(
              "PodDisruptionBudget",
              "one pod at a time",
              "a drain must not stop all routers",
              RelatedObjects::hasBudget,
              RelatedObjects::budget),
          new Companion(
              "NetworkPolicy",
              "",
              "only pods in the same namespace, and in namespaces with the label"
                  + " setkeeper.io/client: \"true\", can connect to the routers; label the"
                  + " namespaces of your clients",
              ClientAccess::needsNoPolicy,
              ClientAccess::policy));

  /**
   * A companion object.
   *
   * @param detail what the report adds to its kind and name
   */
  private record Companion(
      String kind,
      String detail,
      String why,
      BiPredicate<DeclaredSet, Bundle> exists,
      BiFunction<DeclaredSet, ModernizeOptions, String> yaml) {

    Step step(DeclaredSet set, ModernizeOptions options) {
      return Step.adding(
          set.item(), yaml.apply(set, options), kind + " " + Names.of(kind, set), detail, why);
    }
  }

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    List<Companion> companions = set.is(ClusterRole.ROUTER) ? OF_ROUTERS : ALL;
    return companions.stream()
        .filter(companion -> !companion.exists.test(set, bundle))
        .map(companion -> companion.step(set, options));
  }
}
