package io.setkeeper.operations.upgrade;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.DefaultWriteConcern;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.engine.LiveRestoreTest;
import io.setkeeper.engine.NodeKernels;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.RollOutChecks;
import io.setkeeper.engine.SiteReason;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.RemovedOptions;
import io.setkeeper.manifests.template.ShellOfMongo;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What must hold before the pods are replaced by those of another release. Pure.
 *
 * @param template the pod template with mongod's config file, if that is in a ConfigMap
 * @param dropsOptions whether options that a release refuses are left out, as in a sandbox
 * @param common what a person should know before any replacement of pods
 * @param forbidden the permission that the user lacks to give the restore test the next image
 */
record UpgradeChecks(
    ObservedSet set,
    PodTemplate template,
    boolean dropsOptions,
    List<StepReason> common,
    NodeKernels kernels,
    Optional<StepReason> forbidden) {

  /** Reads what the checks need beside the state of the set. */
  static UpgradeChecks read(OperationTarget target, ObservedSet set, List<StepReason> common) {
    return new UpgradeChecks(
        set,
        MongoSet.template(target.kube(), set.statefulSet()),
        target.runtime().isLocal(),
        common,
        NodeKernels.of(target.kube(), set),
        LiveRestoreTest.obstacle(target.kube(), set.statefulSet()));
  }

  /** What keeps the pods from being replaced by those of this release. */
  List<StepReason> obstacles(MongoVersion by) {
    List<StepReason> found = new ArrayList<>(RollOutChecks.obstacles(set, template));
    if (!dropsOptions) {
      found.addAll(options(by));
      found.addAll(shells(VersionedImage.like(set.image(), by.toString())));
    }
    lastErrorDefaults(by).ifPresent(found::add);
    forbidden.ifPresent(found::add);
    return List.copyOf(found);
  }

  /** What a person should know before, although it blocks nothing. */
  List<StepReason> warnings(MongoVersion by) {
    List<StepReason> found = new ArrayList<>(common);
    set.sites().ifPresent(_ -> found.add(SiteReason.UPGRADE_BOTH.with()));
    if (by.isSince(5, 0)
        && set.versions().filter(now -> !now.release().isSince(5, 0)).isPresent()) {
      found.add(UpgradeReason.NEEDS_AVX.with());
    }
    if (by.isSince(8, 0)) {
      warning(kernels).ifPresent(found::add);
    }
    template.server().stream()
        .flatMap(member -> member.gaps().stream())
        .forEach(gap -> found.add(UpgradeReason.OPTIONS_NOT_CHECKED.with(gap, by)));
    return List.copyOf(found);
  }

  /** A warning about an image whose name was derived, if the repository may have other tags. */
  Optional<StepReason> guess(String image) {
    return set.versions()
        .filter(now -> !VersionedImage.hasVersionsAsTags(set.image(), now.release()))
        .map(now -> UpgradeReason.GUESSED_IMAGE.with(image, set.image(), now.release()));
  }

  private List<StepReason> options(MongoVersion by) {
    return template.server().stream()
        .flatMap(member -> member.options().stream())
        .filter(option -> RemovedOptions.isRefused(option, Optional.of(by)))
        .map(option ->
            UpgradeReason.REFUSED_OPTION.with(
                by, (option.flag() + " " + option.value()).strip(), option.origin().described()))
        .toList();
  }

  /** The probes and hooks that work with the present image, and would fail with the next one. */
  private List<StepReason> shells(String image) {
    return template.allContainers().stream()
        .filter(container -> container.name().equals(set.container()))
        .flatMap(ShellOfMongo::calls)
        .filter(call -> ShellOfMongo.missing(call.command(), set.image()).isEmpty())
        .flatMap(call ->
            ShellOfMongo.missing(call.command(), image).stream()
                .map(shell -> UpgradeReason.MISSING_SHELL.with(call.name(), shell, image)))
        .toList();
  }

  private Optional<StepReason> lastErrorDefaults(MongoVersion by) {
    return set.primary()
        .map(Mongod.InSet::defaultWriteConcern)
        .flatMap(DefaultWriteConcern::lastErrorDefaults)
        .filter(concern -> by.isSince(5, 0))
        .map(concern -> UpgradeReason.LAST_ERROR_DEFAULTS.with());
  }

  /** What a user should know before these nodes run MongoDB 8.0 or later. */
  private static Optional<StepReason> warning(NodeKernels kernels) {
    if (kernels.versions().isEmpty()) {
      return Optional.of(UpgradeReason.KERNELS_UNKNOWN.with());
    }
    return kernels
        .refused()
        .map(UpgradeReason.REFUSED_KERNEL::with)
        .or(() -> kernels.later().map(UpgradeReason.NEW_KERNEL::with));
  }
}
