package io.setkeeper.operations.upgrade;

import io.setkeeper.core.state.DefaultWriteConcern;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.RemovedOptions;
import io.setkeeper.manifests.template.ShellOfMongo;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.OldRollOutChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What must hold before the pods are replaced by those of another release. Pure. Each obstacle is a
 * sentence with its remedy.
 */
final class Preconditions {
  private final ObservedSet set;
  private final PodTemplate template;
  private final boolean dropsOptions;
  private final List<String> common;
  private final Kernels kernels;

  /**
   * @param template the pod template with mongod's config file, if that is in a ConfigMap
   * @param dropsOptions whether options that a release refuses are left out, as in a sandbox
   * @param common what a person should know before any replacement of pods
   */
  Preconditions(
      ObservedSet set,
      PodTemplate template,
      boolean dropsOptions,
      List<String> common,
      Kernels kernels) {
    this.set = set;
    this.template = template;
    this.dropsOptions = dropsOptions;
    this.common = List.copyOf(common);
    this.kernels = kernels;
  }

  /** What keeps the pods from being replaced by those of this release. */
  List<String> obstacles(MongoVersion by) {
    List<String> found = new ArrayList<>(OldRollOutChecks.obstacles(set, template));
    if (!dropsOptions) {
      found.addAll(options(by));
      found.addAll(shells(UpgradeTarget.named(set.image(), by.toString())));
    }
    lastErrorDefaults(by).ifPresent(found::add);
    return List.copyOf(found);
  }

  /** What a person should know before, although it keeps nobody from the upgrade. */
  List<String> warnings(MongoVersion by) {
    List<String> found = new ArrayList<>(common);
    if (by.isSince(5, 0)
        && set.versions().filter(now -> !now.release().isSince(5, 0)).isPresent()) {
      found.add(
          "MongoDB 5.0 and later need a processor with AVX; without it, the first new pod does not start, and the upgrade stops there");
    }
    if (by.major() == 8) {
      kernels.warning().ifPresent(found::add);
    }
    template.member().stream()
        .flatMap(member -> member.gaps().stream())
        .forEach(gap -> found.add(gap + ", so these options are not checked against " + by));
    return List.copyOf(found);
  }

  private List<String> options(MongoVersion by) {
    return template.member().stream()
        .flatMap(member -> member.options().stream())
        .filter(option -> RemovedOptions.isRefused(option, Optional.of(by)))
        .map(
            option ->
                "mongod %s does not start with %s %s: remove it from %s"
                    .formatted(by, option.flag(), option.value(), option.origin().described())
                    .replace(" :", ":"))
        .toList();
  }

  /** The probes and hooks that work with the present image, and would fail with the next one. */
  private List<String> shells(String image) {
    return template.allContainers().stream()
        .filter(container -> container.name().equals(set.container()))
        .flatMap(ShellOfMongo::calls)
        .filter(call -> ShellOfMongo.missing(call.command(), set.image()).isEmpty())
        .flatMap(
            call ->
                ShellOfMongo.missing(call.command(), image).stream()
                    .map(
                        shell ->
                            "the %s calls %s, which %s does not have: run setkeeper modernize on the manifest first"
                                .formatted(call.name(), shell, image)))
        .toList();
  }

  private Optional<String> lastErrorDefaults(MongoVersion by) {
    return set.primary()
        .map(Mongod.InSet::defaultWriteConcern)
        .flatMap(DefaultWriteConcern::lastErrorDefaults)
        .filter(concern -> by.isSince(5, 0))
        .map(
            concern ->
                "no mongod from 5.0 on starts with settings.getLastErrorDefaults in the config: setkeeper explain prints the commands that keep its promise");
  }
}
