package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import java.util.List;
import java.util.stream.Stream;

/** A rule that manifests should follow. */
@FunctionalInterface
public interface Rule {
  /** The steps that are due. Only the first one is applied before the rule is asked again. */
  Stream<Step> due(Bundle bundle, ModernizeOptions options);

  /** A rule about a single replica set. */
  @FunctionalInterface
  interface OfSet {
    /** The steps that are due for a set. */
    Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options);
  }

  /** The rule that applies a rule to every set. */
  static Rule each(OfSet rule) {
    return (bundle, options) -> bundle.sets().flatMap(set -> rule.due(set, bundle, options));
  }

  /** All rules, in the order in which they are applied. */
  List<Rule> ALL =
      List.of(
          new ApiVersions(),
          each(new SelectorRule()),
          each(new DistinctLabel()),
          each(new HeadlessService()),
          each(new ClaimClasses()),
          new RemovedProvisioners(),
          each(new RefusedOptions()),
          each(new BindAll()),
          each(new FailoverParameters()),
          each(new SidecarContainer()),
          each(new SidecarVariables()),
          each(new SidecarFiles()),
          each(new SidecarEndpoints()),
          each(new SidecarRestrictions()),
          each(new GracePeriod()),
          each(new MissingShells()),
          each(new MongodReadiness()),
          each(new PreStopGate()),
          each(new LastLogLines()),
          each(new ServiceAccountRule()),
          each(new Spread()),
          each(new CompanionObjects()),
          each(new ExternalRoutes()),
          each(new UserRights()),
          each(new PolicyAdditions()),
          each(new BackupProcess()),
          each(new BackupOnNode()),
          each(new BackupSnapshots()),
          each(new RestrictedNamespace()),
          each(new NativeSidecar()));
}
