package io.setkeeper.operations.upgrade;

import io.setkeeper.operations.ClusterReason;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.OperationTarget;
import io.setkeeper.operations.SetClient;
import io.setkeeper.operations.StatefulSetPatches;
import io.setkeeper.operations.sharding.cluster.ClusterTarget;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The reads and writes of an upgrade, and of the way back.
 *
 * @param preconditions reads what must hold before the pods are replaced
 */
record UpgradeClient(
    Supplier<ObservedSet> reader,
    Function<ObservedSet, Preconditions> preconditions,
    StatefulSetPatches patches,
    Runnable closer) {

  static UpgradeClient open(OperationTarget target) {
    ClusterTarget.refusePart(target, ClusterReason.ONLY_TOGETHER, "upgrade");
    SetClient client = target.openAsUser(target.access());
    return new UpgradeClient(
        client::read,
        set -> Preconditions.read(target, set, client.warnings(set)),
        target.patches(),
        client::close);
  }
}
