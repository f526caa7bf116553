package io.setkeeper.core.plan;

import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * The plan of an upgrade to another release of MongoDB.
 *
 * <p>A mongod opens data of its own and of the former major release only, by the
 * featureCompatibilityVersion (FCV). So the FCV must follow each release before the next one:
 *
 * <pre>
 *   from 5.0 to 7.0:   pods 6.0   FCV 6.0   pods 7.0
 * </pre>
 *
 * <p>The last release keeps the former FCV until the upgrade is to be finished. Until then, the
 * members can go back to the former release.
 */
public final class Upgrade {
  private Upgrade() {}

  /**
   * The steps that are left.
   *
   * @param now the primary's release, and the FCV
   * @param finish whether to raise the FCV to the target, too
   */
  public static List<UpgradeStep> steps(Compatibility now, MongoVersion target, boolean finish) {
    List<UpgradeStep> steps = new ArrayList<>();
    MongoVersion release = now.release();
    boolean follows = now.isAt(release);
    for (MongoVersion next : release.roadTo(target)) {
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

  /** Whether members of a former release can open the data. */
  public static boolean canGoBack(Compatibility now, MongoVersion former) {
    return !now.changing() && now.features().compareTo(former) <= 0;
  }
}
