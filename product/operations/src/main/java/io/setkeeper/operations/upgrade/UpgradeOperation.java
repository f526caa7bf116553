package io.setkeeper.operations.upgrade;

import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.OperationKind;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.cluster.ClusterTarget;
import java.util.Optional;

/** The operations that change the release of MongoDB. */
public final class UpgradeOperation {
  private UpgradeOperation() {}

  /** Upgrades a set. */
  public static Operation of(OperationTarget target, UpgradeRequest request) {
    return new Operation(
        () -> {
          OperationGuard.of(target).admit(OperationKind.UPGRADE, "upgrade");
          return new UpgradeProcedure(UpgradeClient.open(target), request);
        });
  }

  /** Upgrades a sharded cluster. */
  public static Operation of(ClusterTarget target, UpgradeRequest request) {
    return new Operation(
        () -> {
          OperationGuard.of(target.any()).admit(OperationKind.UPGRADE, "upgrade");
          return new ClusterUpgradeProcedure(target, request);
        });
  }

  /**
   * Returns from an upgrade that is not finished.
   *
   * @param image the image to return to; empty for the one that the StatefulSet names
   */
  public static Operation back(OperationTarget target, Optional<String> image) {
    return new Operation(
        () -> {
          OperationGuard.of(target).admit(OperationKind.ROLLBACK, "upgrade --back");
          return new RollbackProcedure(UpgradeClient.open(target), image);
        });
  }

  /** Does the same for a sharded cluster. */
  public static Operation back(ClusterTarget target, Optional<String> image) {
    return new Operation(
        () -> {
          OperationGuard.of(target.any()).admit(OperationKind.ROLLBACK, "upgrade --back");
          return new ClusterRollbackProcedure(target, image);
        });
  }
}
