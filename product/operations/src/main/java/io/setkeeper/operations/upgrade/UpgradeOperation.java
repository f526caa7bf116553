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
    return of(target, request, true);
  }

  /**
   * Does the same.
   *
   * @param checksImages whether to check first that the nodes can pull the images
   */
  public static Operation of(OperationTarget target, UpgradeRequest request, boolean checksImages) {
    ImageCheck images = imageCheck(target, checksImages);
    return new Operation(() ->
        target.isSharded()
            ? new ClusterUpgradeProcedure(target, request, images)
            : new UpgradeProcedure(
                UpgradeClient.open(target, OperationKind.UPGRADE, images), request));
  }

  /**
   * Returns from an upgrade that is not finished.
   *
   * @param image the image to return to; empty for the one that the StatefulSet names
   */
  public static Operation back(
      OperationTarget target, Optional<String> image, boolean checksImages) {
    ImageCheck images = imageCheck(target, checksImages);
    return new Operation(() ->
        target.isSharded()
            ? new ClusterRollbackProcedure(target, image, images)
            : new RollbackProcedure(
                UpgradeClient.open(target, OperationKind.ROLLBACK, images), image));
  }

  private static ImageCheck imageCheck(OperationTarget target, boolean isWanted) {
    return new ImageCheck(target.kube(), target.clock(), isWanted && !target.runtime().isLocal());
  }
}
