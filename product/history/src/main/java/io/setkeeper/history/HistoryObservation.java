package io.setkeeper.history;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The set as one sidecar sees it in one pass. It stays equal while nothing happens.
 *
 * @param states by member, and that of the {@link History#SET}; empty before the set has formed
 * @param self this sidecar, with the term of its mongod
 * @param elected the primary of that term
 * @param reporting the Ready pods whose sidecars report a primary
 * @param isForming whether the Lease may be in use for the set's initiation
 * @param isEnding whether this pod is terminating
 * @param watchedSince the start of the oldest sidecar of another member, by the clock of its node
 */
public record HistoryObservation(
    Map<String, LaneState> states,
    History.Recorder self,
    Optional<String> elected,
    Duty duty,
    Set<String> reporting,
    boolean isForming,
    boolean isEnding,
    Optional<Instant> watchedSince) {
  /** Before the first pass. */
  public static final HistoryObservation NONE =
      new HistoryObservation(
          Map.of(),
          History.EMPTY.recorder(),
          Optional.empty(),
          Duty.NONE,
          Set.of(),
          true,
          false,
          Optional.empty());

  /** A sidecar's part in writing the lanes. */
  public enum Duty {
    /** Its mongod is primary. It writes them. */
    PRIMARY,
    /** It writes them if no primary's sidecar does. */
    DEPUTY,
    NONE
  }

  /**
   * What a pass has seen.
   *
   * @param roles the pods' role labels, by pod; empty if the pods can't be watched
   * @param sidecars since when the pods' sidecars run, by pod
   */
  public HistoryObservation next(
      Reconciliation pass, Optional<Map<String, String>> roles, Map<String, Instant> sidecars) {
    Snapshot snapshot = pass.snapshot();
    Map<String, LaneState> seen = new MemberStates(snapshot, roles, states).all();
    History.Recorder recorder =
        snapshot.ownMongod() instanceof Mongod.InSet own
            ? new History.Recorder(
                snapshot.self(), own.config().replicaSetId().orElse(""), own.term())
            : new History.Recorder(snapshot.self(), "", -1);
    boolean forms =
        switch (snapshot.record()) {
          case PersistedState.Initiated _ -> snapshot.ownMongod() instanceof Mongod.Uninitiated;
          case PersistedState.Initiating _ -> true;
          case PersistedState.None _, PersistedState.Unknown _ -> recorder.term() < 0;
        };
    return new HistoryObservation(
        seen,
        recorder,
        PassMarks.elected(snapshot),
        duty(snapshot, seen),
        snapshot.pods().stream().filter(Pod::isPrimary).map(Pod::name).collect(Collectors.toSet()),
        forms && !(pass.decision() instanceof Decision.Refuse),
        snapshot.selfPod().filter(Pod::terminating).isPresent(),
        watchedSince(snapshot, seen, sidecars));
  }

  /** Only members that are heard count: the status of a pod that has lost power is out of date. */
  private static Optional<Instant> watchedSince(
      Snapshot snapshot, Map<String, LaneState> states, Map<String, Instant> sidecars) {
    boolean hears = snapshot.ownMongod() instanceof Mongod.InSet own && own.seesMajority();
    return sidecars.entrySet().stream()
        .filter(it ->
            hears
                && !it.getKey().equals(snapshot.self())
                && states.getOrDefault(it.getKey(), LaneState.AWAY) != LaneState.AWAY)
        .map(Map.Entry::getValue)
        .min(Comparator.naturalOrder());
  }

  /**
   * The deputy has the highest ordinal, because a rollout brings a new sidecar there first. Without
   * a primary there are two, in case one has failed as well.
   */
  private static Duty duty(Snapshot snapshot, Map<String, LaneState> states) {
    if (states.get(snapshot.self()) == LaneState.PRIMARY) {
      return Duty.PRIMARY;
    }
    boolean isDeputy =
        snapshot.pods().stream()
            .filter(pod -> pod.address().isPresent() && pod.placement().unreportedSince().isEmpty())
            .filter(pod -> states.get(pod.name()) != LaneState.PRIMARY)
            .sorted(
                Comparator.comparing((Pod pod) ->
                        pod.terminating()
                            || states.getOrDefault(pod.name(), LaneState.AWAY) == LaneState.AWAY)
                    .thenComparingInt(pod -> -pod.ordinal()))
            .limit(states.get(History.SET) == LaneState.PRIMARY ? 1 : 2)
            .anyMatch(pod -> pod.name().equals(snapshot.self()));
    return isDeputy ? Duty.DEPUTY : Duty.NONE;
  }

  /** Whether this sidecar's mongod has told it who the members are. */
  boolean hasConfig() {
    return self.term() >= 0;
  }

  /** The state of a member. Without a config, one that is not seen may still be a member. */
  LaneState state(String member) {
    return states.getOrDefault(member, hasConfig() ? LaneState.ABSENT : LaneState.AWAY);
  }
}
