package io.setkeeper.operations.upgrade;

import io.setkeeper.operations.Operation;
import io.setkeeper.operations.OperationTarget;
import java.util.Optional;

/** The operations that change the release of MongoDB. */
public final class UpgradeOperation {
  private UpgradeOperation() {}

  /** Upgrades a set. */
  public static Operation of(OperationTarget target, UpgradeRequest request) {
    return new Operation(() -> new UpgradeProcedure(UpgradeClient.open(target), request));
  }

  /**
   * Returns from an upgrade that is not finished.
   *
   * @param image the image to return to; empty for the one that the StatefulSet names
   */
  public static Operation back(OperationTarget target, Optional<String> image) {
    return new Operation(() -> new RollbackProcedure(UpgradeClient.open(target), image));
  }
}
