package io.setkeeper.core.plan.sharding;

import io.setkeeper.core.plan.Lockstep;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.Upgrade;
import io.setkeeper.core.plan.UpgradePlanReason;
import io.setkeeper.core.plan.UpgradeStep;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The plan of an upgrade of a sharded cluster: an {@link Upgrade} of each part, in {@link
 * Lockstep}, under a {@link ClusterHold}.
 *
 * <pre>
 *   from 6.0 to 8.0:   config, shards, routers 7.0   FCV 7.0   config, shards, routers 8.0
 * </pre>
 *
 * <p>A new mongos refuses old config servers and shards, so the routers come last. An old mongos
 * hangs under a new FCV, so the FCV is the shared step. The sets reach a new FCV at different
 * moments. Each part's plan sees the lowest, so none proceeds to the next version before all have
 * it.
 *
 * @param parts config servers, shards, routers. Routers have the FCV of the config servers
 */
public record ClusterUpgrade(
    MongoVersion target, boolean finish, List<Part> parts, ClusterHold hold) {
  private static final Lockstep<UpgradeStep> ORDER =
      new Lockstep<>(List.of(UpgradeStep.ReplacePods.class::isInstance));

  /**
   * A StatefulSet of the cluster.
   *
   * @param needsImage whether the user has named an image that its template does not have
   */
  public record Part(String name, SetState state, boolean needsImage) {}

  /** The steps of the parts that are left, as far as the parts report their releases. */
  public List<Lockstep.Turn<UpgradeStep>> left() {
    return ORDER.merge(plans().stream().map(Lockstep.Part::left).toList());
  }

  /**
   * Why no step may begin; empty if one may. With another target than before, the parts that are
   * behind could skip the release that the others run.
   */
  public Optional<StepReason> refusal() {
    MongoVersion newest =
        versions().map(Compatibility::release).max(Comparator.naturalOrder()).orElse(target);
    if (target.compareTo(newest) < 0) {
      return Optional.of(UpgradePlanReason.NEWER_THAN_TARGET.with(newest, target));
    }
    return hold.refusal()
        .or(() -> behind(newest, it -> !it.upgradePathTo(target).getFirst().equals(newest)));
  }

  /** The refusal for a caller that wants to raise only the FCV, while a part lacks the release. */
  public Optional<StepReason> incomplete() {
    return behind(target, _ -> true);
  }

  private Optional<StepReason> behind(MongoVersion newest, Predicate<MongoVersion> counts) {
    return parts.stream()
        .flatMap(part ->
            part
                .state()
                .versions()
                .map(Compatibility::release)
                .filter(it -> it.compareTo(newest) < 0 && counts.test(it))
                .map(it -> ClusterPlanReason.MIXED_RELEASES.with(part.name(), it, newest))
                .stream())
        .findFirst();
  }

  /** Decides what to do next. */
  public Next<ClusterStep<UpgradeStep>> next() {
    Optional<StepReason> refusal = refusal();
    if (refusal.isPresent()) {
      return new Next.Refuse<>(refusal.get());
    }
    List<Lockstep.Part<UpgradeStep>> plans = plans();
    int turn = ORDER.next(plans);
    Next<ClusterStep<UpgradeStep>> next =
        ClusterStep.of(parts.get(turn).name(), plans.get(turn).next());
    if (next instanceof Next.Do<?>) {
      return hold.<UpgradeStep>before(false).orElse(next);
    }
    return next instanceof Next.Finished<?> ? hold.after() : next;
  }

  private List<Lockstep.Part<UpgradeStep>> plans() {
    return parts.stream().map(this::plan).toList();
  }

  private Lockstep.Part<UpgradeStep> plan(Part part) {
    SetState state = part.state().with(part.state().versions().map(this::withCommonFeatures));
    Upgrade upgrade = new Upgrade(target, finish, part.needsImage(), Optional.empty(), "");
    List<UpgradeStep> left = upgrade.left(state);
    Next<UpgradeStep> next = upgrade.next(state, left);
    // A router that has just become ready may not have answered yet.
    if (state.versions().isEmpty() && next instanceof Next.Refuse<UpgradeStep>) {
      next = new Next.Wait<>(ClusterPlanReason.RELEASE_UNKNOWN.with());
    }
    return new Lockstep.Part<>(state, left, next);
  }

  private Compatibility withCommonFeatures(Compatibility own) {
    MongoVersion lowest =
        versions().map(Compatibility::features).min(Comparator.naturalOrder()).orElseThrow();
    return new Compatibility(own.release(), lowest, versions().anyMatch(it -> !it.isAt(lowest)));
  }

  private Stream<Compatibility> versions() {
    return parts.stream().flatMap(part -> part.state().versions().stream());
  }
}
