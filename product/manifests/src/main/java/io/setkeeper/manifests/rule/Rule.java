package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.desired.Comparison;
import io.setkeeper.manifests.desired.Desired;
import io.setkeeper.manifests.desired.DesiredObjects;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import java.util.List;
import java.util.function.Function;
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

  /** The same, and also to the routers of sharded clusters. */
  static Rule withRouters(OfSet rule) {
    return (bundle, options) ->
        bundle.setsAndRouters().flatMap(set -> rule.due(set, bundle, options));
  }

  /** The rule that gives every set and its routers some of their {@link DesiredObjects}. */
  static Rule objects(Function<DesiredObjects, Stream<Desired>> which) {
    return withRouters((set, bundle, options) ->
        which
            .apply(new DesiredObjects(set, bundle, options))
            .flatMap(new Comparison(set, bundle)::steps));
  }

  /** The rules that give a new part of a sharded cluster its objects. */
  List<Rule> AROUND_A_PART =
      List.of(
          each(new ServiceAccountRule()),
          withRouters(new SchedulingRules()),
          withRouters(new ExternalRequest()),
          objects(DesiredObjects::ofStatefulSet),
          withRouters(new PolicyAdditions()));

  /** All rules, in the order in which they are applied. */
  List<Rule> ALL =
      List.of(
          new ApiVersions(),
          withRouters(new SelectorRule()),
          each(new DistinctLabel()),
          withRouters(new HeadlessService()),
          each(new RequestedStorageClass()),
          new RemovedProvisioners(),
          each(new RefusedOptions()),
          withRouters(new BindAll()),
          each(new FailoverParameters()),
          each(new OplogSettings()),
          each(new SidecarContainer()),
          each(new SidecarVariables()),
          each(new SidecarFiles()),
          each(new SidecarEndpoints()),
          each(new SidecarRestrictions()),
          each(new GracePeriod()),
          each(new MissingShells()),
          each(new MongodReadiness()),
          each(new MongodLiveness()),
          each(new PreStopGate()),
          each(new LastLogLines()),
          each(new ServiceAccountRule()),
          withRouters(new SchedulingRules()),
          withRouters(new ExternalRequest()),
          // The following rules complete these objects.
          objects(DesiredObjects::basic),
          withRouters(new ClusterLabel()),
          each(new MissingPermissions()),
          each(new OwnPodsOnly()),
          withRouters(new ActiveTls()),
          withRouters(new PolicyAdditions()),
          each(new BackupProcess()),
          each(new BackupIdentityRule()),
          each(new BackupWorkVolume()),
          each(new NoRestoreTest()),
          each((set, _, options) -> RestoreTestRequest.move(set, options)),
          each(new BackupPauseWrites()),
          each(new BackupOnNode()),
          each(new BackupSnapshots()),
          withRouters(new RestrictedNamespace()),
          each((set, _, _) -> BackupProcess.seed(set)),
          each(new NativeSidecar()),
          each(new MaintenanceRequest()),
          each(RestoreTestRequest::annotate),
          objects(DesiredObjects::all));
}
