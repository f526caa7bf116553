package io.setkeeper.operations.upgrade;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import java.util.Optional;

/** The operations that change the release of MongoDB. */
public final class UpgradeOperation {
  private UpgradeOperation() {}

  /** Upgrades a replica set or a sharded cluster. */
  public static Operation of(OperationTarget target, UpgradeRequest request) {
    return new Operation(
        () ->
            target.isSharded()
                ? new ClusterUpgradeProcedure(target, request)
                : new UpgradeProcedure(UpgradeClient.open(target, OperationKind.UPGRADE), request));
  }

  /**
   * Returns from an upgrade that is not finished.
   *
   * @param image the image to return to; empty for the one that the StatefulSet names
   */
  public static Operation back(OperationTarget target, Optional<String> image) {
    return new Operation(
        () ->
            target.isSharded()
                ? new ClusterRollbackProcedure(target, image)
                : new RollbackProcedure(UpgradeClient.open(target, OperationKind.ROLLBACK), image));
  }
}
