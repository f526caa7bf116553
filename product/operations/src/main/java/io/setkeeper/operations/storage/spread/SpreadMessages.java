package io.setkeeper.operations.storage.spread;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.spread.Move;
import io.setkeeper.core.quorum.FaultTolerance;
import io.setkeeper.core.state.Plural;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.ToleranceReason;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.operations.storage.replace.ReplaceReason;
import io.setkeeper.status.risk.Risks;
import java.util.List;
import java.util.Optional;

/**
 * What a set's single points of failure, and the moves that remove them, look like to a person.
 * Pure.
 */
final class SpreadMessages {
  private SpreadMessages() {}

  static List<StepReason> points(FaultTolerance tolerance) {
    return tolerance.points().stream()
        .map(it -> SpreadReason.POINT.with(new Risks.Risk(it, Optional.empty()).cause()))
        .toList();
  }

  /**
   * A reason about a move.
   *
   * @param code has the pod, the kind and the avoided places as its facts
   */
  static StepReason about(SpreadReason code, Move move) {
    return code.with(move.pod(), kind(move), List.copyOf(move.avoided().keySet()));
  }

  static StepReason checking(Move move) {
    return about(
        move.way() == Move.Way.POD ? SpreadReason.CHECKING_WITH_VOLUME : SpreadReason.CHECKING,
        move);
  }

  static StepReason noRoom(Move move, String cause) {
    String room = Plural.of(move.needed(), move.kind().label());
    return SpreadReason.NO_ROOM.with(
        move.pod(), room, kind(move), List.copyOf(move.avoided().keySet()), cause);
  }

  static StepReason begun(Move move) {
    return switch (move.way()) {
      case VOTE -> SpreadReason.MOVING_VOTE.with(move.pod());
      case POD -> SpreadReason.MOVING_POD.with(move.pod());
      case VOLUME -> SpreadReason.MOVING_MEMBER.with(move.pod());
    };
  }

  static StepReason ended(Move move, ObservedSet set) {
    if (set.ordinals().noneMatch(it -> it == move.ordinal())) {
      return SpreadReason.SCALED_DOWN.with(move.pod());
    }
    return move.way() == Move.Way.VOTE
        ? SpreadReason.VOTE_MOVED.with(move.pod())
        : SpreadReason.MOVED.with(move.pod(), node(move, set).orElse("(none)"));
  }

  static Optional<String> node(Move move, ObservedSet set) {
    return set.pod(move.pod()).flatMap(it -> new PodObject(it).node());
  }

  /** The notes of a replacement, without those on where the member may end up. */
  static List<StepReason> ofReplacement(List<StepReason> notes) {
    return notes.stream()
        .filter(it -> it.code() != ReplaceReason.SAME_NODE && it.code() != ReplaceReason.NOT_LOCAL)
        .filter(it -> it.code() != ToleranceReason.AFTERWARDS)
        .toList();
  }

  private static String kind(Move move) {
    return move.kind().label() + (move.avoided().size() == 1 ? "" : "s");
  }
}
