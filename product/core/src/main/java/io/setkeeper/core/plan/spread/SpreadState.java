package io.setkeeper.core.plan.spread;

import io.setkeeper.core.plan.storage.ReplaceState;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A set, its unfinished move and its placeholders, as {@link Spread} needs them.
 *
 * @param snapshot as the primary's sidecar would take it, with the zones that are known
 * @param moved the pods that were moved recently
 * @param ruledOut the moves that have no room, or are not possible
 */
public record SpreadState(
    Snapshot snapshot,
    Optional<Begun> begun,
    List<Placeholder> placeholders,
    Set<String> moved,
    List<Move> ruledOut) {

  /**
   * The move that the StatefulSet records.
   *
   * @param isWithdrawn whether it is automatic, and the owner no longer allows that
   * @param podAge the age of the member's present pod; zero if it has none
   * @param replacement present if the member gets a new volume
   * @param hasOldVolume whether none of the member's old PVCs was deleted yet
   */
  public record Begun(
      Move move,
      Duration age,
      boolean isWithdrawn,
      Duration podAge,
      Optional<ReplaceState> replacement,
      boolean hasOldVolume) {}

  /** The moves that are left to try, the best one first. */
  public List<Move> candidates() {
    return new Moves(snapshot, moved)
        .all().stream().filter(it -> ruledOut.stream().noneMatch(it::isLike)).toList();
  }

  /** Whether a recorded move would be chosen now, with the same blockers. */
  boolean stillHelps(Move move) {
    Set<String> others = new HashSet<>(moved);
    others.remove(move.pod());
    return new Moves(snapshot, others).all().contains(move);
  }

  boolean isWanted(Move move) {
    return !(snapshot.statefulSet() instanceof StatefulSetView.Known set)
        || set.wants(move.ordinal());
  }

  List<Placeholder> placeholders(Placeholder.Role role) {
    return placeholders.stream().filter(it -> it.role() == role).toList();
  }

  /** The pod that the member had before the move, unless it has been deleted. */
  Optional<Pod> oldPod(Move move) {
    return snapshot.pod(move.ordinal()).filter(it -> isOld(it, move) && !it.terminating());
  }

  boolean isOldPodGone(Move move) {
    return snapshot.pod(move.ordinal()).filter(it -> isOld(it, move)).isEmpty();
  }

  /** The pod that has succeeded it. */
  Optional<Pod> newPod(Move move) {
    return snapshot.pod(move.ordinal()).filter(it -> !isOld(it, move));
  }

  boolean isScheduledAgain(Move move) {
    return newPod(move).flatMap(it -> it.placement().node()).isPresent();
  }

  boolean hasLostVote(Move move) {
    return snapshot.ownMongod() instanceof Mongod.InSet in
        && in.config().voters().stream()
            .flatMap(it -> MemberPods.of(snapshot, in.config(), it).stream())
            .noneMatch(it -> it.ordinal() == move.ordinal());
  }

  private static boolean isOld(Pod pod, Move move) {
    return pod.uid().equals(move.podUid());
  }
}
