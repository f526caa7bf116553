package io.setkeeper.history;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What one pass adds to a {@link Journal}. Its times are by the sidecar's monotonic clock.
 *
 * @param silent for how long each member that has fallen silent has not been heard
 * @param common the marks that every sidecar sees
 * @param own the marks that only this sidecar knows of
 */
public record News(
    Instant at,
    HistoryObservation sighting,
    Map<String, Duration> silent,
    List<Mark> common,
    List<Mark> own) {
  /** The longest time that a mongod takes to give up on a silent member. */
  static final Duration NOTICE = Duration.ofSeconds(30);

  /** The news of the pass with this snapshot. */
  public static News of(
      Instant at,
      HistoryObservation sighting,
      Snapshot snapshot,
      List<Mark> common,
      List<Mark> own) {
    Map<String, Duration> silent = new HashMap<>();
    if (snapshot.ownMongod() instanceof Mongod.InSet in) {
      for (Member member : in.config().members()) {
        in.peer(member.id())
            .filter(peer ->
                MemberStates.isSilent(in, peer) && MemberStates.silence(peer).compareTo(NOTICE) < 0)
            .ifPresent(peer ->
                silent.put(MemberStates.name(snapshot, in, member), MemberStates.silence(peer)));
      }
    }
    return new News(at, sighting, silent, List.copyOf(common), List.copyOf(own));
  }

  /**
   * When a member got its state. One that fell silent has been unavailable since it was last heard.
   */
  Instant since(String member) {
    return sighting.state(member) == LaneState.AWAY
        ? at.minus(silent.getOrDefault(member, Duration.ZERO))
        : at;
  }
}
