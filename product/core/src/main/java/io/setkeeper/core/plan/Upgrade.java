package io.setkeeper.core.plan;

import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The plan of an upgrade to another release of MongoDB.
 *
 * <p>A mongod opens data of {@linkplain MongoVersion#upgradePathTo few releases} only, by the
 * featureCompatibilityVersion (FCV). So the FCV must follow each release before the next one:
 *
 * <pre>
 *   from 5.0 to 7.0:   pods 6.0   FCV 6.0   pods 7.0
 * </pre>
 *
 * <p>A delayed member applies a new FCV only after its delay, and its pod is replaced like any
 * other. So the next release waits until each delayed member itself reports the FCV.
 *
 * <p>The last release keeps the former FCV until the upgrade is to be finished. Until then, the
 * members can go back to the former release: see {@link Rollback}.
 *
 * @param finish whether to raise the FCV to the target, too
 * @param needsImage whether the user has named an image that the pod template does not have
 * @param order the annotation that asks the sidecar for an FCV; empty if there is none
 * @param decision what the primary's sidecar does now
 */
public record Upgrade(
    MongoVersion target,
    boolean finish,
    boolean needsImage,
    Optional<String> order,
    String decision) {

  /**
   * The steps from one release series to another.
   *
   * @param now the primary's release, and the FCV
   * @param finish whether to raise the FCV to the target, too
   */
  static List<UpgradeStep> steps(Compatibility now, MongoVersion target, boolean finish) {
    List<UpgradeStep> steps = new ArrayList<>();
    MongoVersion release = now.release();
    boolean follows = now.isAt(release);
    for (MongoVersion next : release.upgradePathTo(target)) {
      if (!follows) {
        steps.add(new UpgradeStep.RaiseFeatures(release));
      }
      steps.add(new UpgradeStep.ReplacePods(next));
      release = next;
      follows = false;
    }
    if (finish && !follows) {
      steps.add(new UpgradeStep.RaiseFeatures(release));
    }
    return List.copyOf(steps);
  }

  /**
   * The steps that are left; none if the release is not known. A version of the same series is
   * reached in one step.
   */
  public List<UpgradeStep> left(SetState set) {
    List<UpgradeStep> left = new ArrayList<>();
    if (set.versions().isPresent()) {
      Compatibility now = set.versions().get();
      if (needsImage && now.release().equals(target)) {
        left.add(new UpgradeStep.ReplacePods(target));
      }
      left.addAll(steps(now, target, finish));
    }
    return List.copyOf(left);
  }

  /**
   * Why not even the first step may begin; empty if it may. A sharded cluster has one FCV for all
   * its sets, so no upgrade of one set may raise it.
   */
  public Optional<StepReason> refusal(SetState set) {
    if (set.versions().isEmpty()) {
      return Optional.of(UpgradePlanReason.RELEASE_UNKNOWN.with());
    }
    Compatibility now = set.versions().get();
    if (target.compareTo(now.release()) < 0) {
      return Optional.of(UpgradePlanReason.NEWER_THAN_TARGET.with(now.release(), target));
    }
    if (now.sharded() && left(set).stream().anyMatch(UpgradeStep.RaiseFeatures.class::isInstance)) {
      return Optional.of(
          UpgradePlanReason.SHARDED.with(
              now.isAt(now.release())
                  ? UpgradePlanReason.ONE_RELEASE_AT_A_TIME.with()
                  : UpgradePlanReason.RAISE_THROUGH_MONGOS.with(now.raiseThroughMongos())));
    }
    return Optional.empty();
  }

  /**
   * Decides what to do next. A failing pod is deleted only if its template was given up. A pod that
   * has not had its turn stays: a mongod that has crashed must recover with its own release.
   */
  public Next<UpgradeStep> next(SetState set, List<UpgradeStep> left) {
    return Next.<UpgradeStep>replacing(set, pod -> pod.failing() && pod.isGivenUp())
        .orElseGet(() -> step(set, left));
  }

  /**
   * The waits for the delayed members that are not known to have the FCV that another release
   * needs. That is the FCV of the release before it.
   */
  public static List<StepReason> delays(SetState set, MongoVersion by) {
    MongoVersion running = set.versions().map(Compatibility::release).orElse(by);
    if (running.equals(by)) {
      return List.of();
    }
    List<MongoVersion> way = running.upgradePathTo(by);
    MongoVersion needed = way.size() < 2 ? running : way.get(way.size() - 2);
    return set.delayed().stream()
        .filter(member -> member.versions().filter(it -> it.isAt(needed)).isEmpty())
        .map(member -> member.awaitedBy(by))
        .toList();
  }

  private Next<UpgradeStep> step(SetState set, List<UpgradeStep> left) {
    Next<UpgradeStep> next = Next.of(set, left);
    if (next instanceof Next.Wait<UpgradeStep> || next instanceof Next.Halt<UpgradeStep>) {
      return next;
    }
    Optional<StepReason> refusal = refusal(set);
    if (refusal.isPresent()) {
      return new Next.Refuse<>(refusal.get());
    }
    if (next instanceof Next.Do<UpgradeStep>(UpgradeStep.ReplacePods(var by))) {
      return delays(set, by).stream()
          .findFirst()
          .<Next<UpgradeStep>>map(Next.Wait::new)
          .orElse(next);
    }
    boolean isOrdered =
        next instanceof Next.Do<UpgradeStep>(UpgradeStep.RaiseFeatures(var to))
            && order.equals(Optional.of(to.toString()));
    return isOrdered ? new Next.Wait<>(UpgradePlanReason.FEATURES_ORDERED.with(decision)) : next;
  }
}
