package io.setkeeper.operations.upgrade;

import io.setkeeper.core.plan.UpgradeStep;
import io.setkeeper.operations.ObservedSet;
import java.time.Duration;

/**
 * The words for the steps of an upgrade.
 *
 * @param set what is upgraded
 * @param target where it leads
 * @param perPod how long the replacement of one pod takes, about
 */
record PlanText(ObservedSet set, UpgradeTarget target, Duration perPod) {
  /** What a step does. */
  String of(UpgradeStep step) {
    return switch (step) {
      case UpgradeStep.ReplacePods(var by) ->
          "Replace the %d pods, one by one, by pods with %s (about %s)"
              .formatted(
                  set.pods(),
                  target.image(by, set.image()),
                  words(perPod.multipliedBy(set.pods())));
      case UpgradeStep.RaiseFeatures(var to) ->
          "Set the feature compatibility version %s. After that, no member can go back to the former release"
              .formatted(to);
    };
  }

  private static String words(Duration time) {
    long minutes = Math.max(1, Math.round(time.toSeconds() / 60.0));
    return minutes == 1 ? "1 minute" : minutes + " minutes";
  }
}
