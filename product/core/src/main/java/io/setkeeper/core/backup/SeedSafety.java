package io.setkeeper.core.backup;

import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import java.util.Optional;

/**
 * The check that an empty member may start with files from the backups, whose oplog ends with the
 * entry L. Pure.
 *
 * <pre>
 *   added:     {0* 1 2}    seed 3 → {0* 1 2 | 3}
 *   replaced:  {0* 1 | 2}  seed 2 → {0* 1 | 2}
 * </pre>
 *
 * <p>Why this is safe: the member is an ordinary secondary without a vote that has been down since
 * L.
 *
 * <ol>
 *   <li><em>The primary is current.</em> A majority confirms it after it has answered. So a lost
 *       set is never restored, and a deposed primary vouches for nothing.
 *   <li><em>The files have the primary's history.</em> An earlier set of this name and an in-place
 *       restore have another {@code replicaSetId}. A promotion or a recovery keeps the ID, but the
 *       primary then lacks the entries that were lost. Two oplogs that share L, with its term, are
 *       the same up to L.
 *   <li><em>L is never rolled back,</em> because only majority-committed entries are archived.
 *   <li><em>No write depends on the member.</em> Its former volume may have acknowledged writes
 *       after L, so with a vote it could elect a candidate that lacks them. In a committed config
 *       without its vote, a majority of the other voters has those writes. It gets a vote only when
 *       it has caught up.
 *   <li><em>It does not vote with another member's state.</em> The files get the primary's config
 *       in place of the backup's, in which the member may vote. Their last vote becomes one for the
 *       primary in its term.
 *   <li><em>Upgrades and rotations</em> are oplog entries like any other. Keys and certificates are
 *       not in the files.
 * </ol>
 */
public final class SeedSafety {
  private SeedSafety() {}

  /**
   * Why the member must not start with the files; empty if it may.
   *
   * @param answer of the mongod that a majority has then confirmed as primary
   * @param replicaSetId that of the backups
   * @param last L
   * @param hasLastEntry whether that mongod's oplog has L
   */
  public static Optional<String> obstacle(
      Mongod answer, HostPort self, String replicaSetId, OpTime last, boolean hasLastEntry) {
    if (!(answer instanceof Mongod.InSet primary) || !primary.writable()) {
      return Optional.of("the set has no primary");
    }
    if (!primary.config().replicaSetId().equals(Optional.of(replicaSetId))) {
      return Optional.of("the backups are those of another replica set");
    }
    if (!hasLastEntry) {
      return Optional.of("the primary's oplog does not continue the backups");
    }
    // The sidecars would take it for a member of the old site, and never add it.
    if (StandbyPromotion.epoch(last.term()) != StandbyPromotion.epoch(primary.term())) {
      return Optional.of("the backups end before the last promotion");
    }
    Optional<Member> member = primary.config().member(self);
    if (member.filter(it -> it.votes() > 0).isPresent()) {
      return Optional.of("it still has a vote");
    }
    if (member.flatMap(it -> primary.peer(it.id())).filter(PeerView::healthy).isPresent()) {
      return Optional.of("another mongod still answers under its name");
    }
    return primary.committed()
        ? Optional.empty()
        : Optional.of("the set's config is not committed");
  }
}
