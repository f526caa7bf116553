package io.setkeeper.core.loop;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.reconcile.Initiation;
import io.setkeeper.core.reconcile.Recovery;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.HashSet;
import java.util.Set;

/**
 * The orders on the StatefulSet that are not carried out yet. Each order names what it gives up, so
 * an annotation that stays after that orders nothing.
 */
public final class PendingRequests {
  private PendingRequests() {}

  /**
   * The annotations whose orders are pending, as far as this sidecar knows. Only the survivor's
   * sidecar knows it of a recovery.
   */
  public static Set<String> of(Snapshot snapshot) {
    Set<String> pending = new HashSet<>();
    if (snapshot.statefulSet() instanceof StatefulSetView.Known wanted) {
      if (Recovery.pending(snapshot, wanted).isPresent()) {
        pending.add(Annotations.RECOVER_FROM);
      }
      if (Initiation.isGivenUp(wanted, snapshot.record())) {
        pending.add(Annotations.START_AFRESH);
      }
      if (hasMemberToRemove(snapshot, wanted)) {
        pending.add(Annotations.REMOVE_MEMBERS);
      }
    }
    return pending;
  }

  /** Whether the config still has a member that is to be removed. Pods are kept. */
  private static boolean hasMemberToRemove(Snapshot snapshot, StatefulSetView.Known wanted) {
    return snapshot.ownMongod() instanceof Mongod.InSet in
        && wanted.annotations().removals().stream()
            .filter(host -> in.config().member(host).isPresent())
            .anyMatch(host -> MemberNames.ordinal(snapshot, wanted, host).isEmpty());
  }
}
