package io.setkeeper.core.plan;

import io.setkeeper.core.state.MongoVersion;

/** One change of a running set. */
public sealed interface UpgradeStep {
  /** Replaces the pods, one by one, by pods with this release of MongoDB. */
  record ReplacePods(MongoVersion by) implements UpgradeStep {}

  /**
   * Raises the featureCompatibilityVersion. After that, no mongod of a former release can open the
   * data.
   */
  record RaiseFeatures(MongoVersion to) implements UpgradeStep {}
}
