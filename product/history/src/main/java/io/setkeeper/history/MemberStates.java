package io.setkeeper.history;

import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The members' states, from the best source that a sidecar has.
 *
 * <p>A mongod that hears a majority speaks for the set: a member that it does not hear is
 * unavailable. Any other may be the one that is cut off. Its sidecar goes by the pods' role labels,
 * so that all such sidecars agree. If a label claims a primary that this mongod does not hear,
 * either of them may be wrong, and the state is unknown.
 *
 * @param roles the pods' role labels, by pod; empty if the pods can't be watched
 * @param before the states in the pass before
 */
record MemberStates(
    Snapshot snapshot, Optional<Map<String, String>> roles, Map<String, LaneState> before) {

  /** By member, and that of the {@link History#SET}. */
  Map<String, LaneState> all() {
    Map<String, LaneState> states =
        snapshot.ownMongod() instanceof Mongod.InSet own ? byMongod(own) : byLabels();
    if (states.containsValue(LaneState.PRIMARY)) {
      states.put(History.SET, LaneState.PRIMARY);
    } else if (!states.isEmpty() && !(snapshot.record() instanceof PersistedState.Initiating)) {
      // The labels don't show the primary of another site, or of a migration's source.
      boolean mayBeElsewhere =
          snapshot.join().isPresent() && !(snapshot.ownMongod() instanceof Mongod.InSet);
      states.put(
          History.SET,
          mayBeElsewhere || states.containsValue(LaneState.UNKNOWN)
              ? LaneState.UNKNOWN
              : LaneState.AWAY);
    }
    return states;
  }

  /** The name of a member's lane: that of its pod, or else its host. */
  static String name(Snapshot snapshot, Mongod.InSet own, Member member) {
    if (member.id() == own.selfId()) {
      return snapshot.self();
    }
    if (snapshot.statefulSet() instanceof StatefulSetView.Known set) {
      OptionalInt ordinal = MemberNames.ordinal(snapshot, set, member.host());
      if (ordinal.isPresent()) {
        return set.name() + "-" + ordinal.getAsInt();
      }
    }
    String host = member.host().host();
    String first = host.indexOf('.') < 0 ? host : host.substring(0, host.indexOf('.'));
    String prefix = snapshot.self().substring(0, snapshot.self().lastIndexOf('-') + 1);
    Optional<Pod> pod =
        snapshot
            .pod(member.host())
            .or(() ->
                snapshot.pods().stream()
                    .filter(it -> it.isAt(member.host()) || reportsAs(snapshot, own, it, member))
                    .findFirst());
    // A member in another namespace may have the name of one of these pods.
    boolean isSibling =
        first.startsWith(prefix)
            && own.self()
                .filter(
                    it -> it.host().host().equals(snapshot.self() + host.substring(first.length())))
                .isPresent();
    return pod.map(Pod::name).orElseGet(() -> isSibling ? first : member.host().toString());
  }

  /** Until a member is renamed, only its mongod knows that it is this pod. */
  private static boolean reportsAs(Snapshot snapshot, Mongod.InSet own, Pod pod, Member member) {
    return snapshot.inSet(own.config(), pod).filter(it -> it.selfId() == member.id()).isPresent();
  }

  private Map<String, LaneState> byMongod(Mongod.InSet own) {
    Map<String, LaneState> states = new HashMap<>();
    boolean speaksForAll = own.seesMajority();
    for (Member member : own.config().members()) {
      String name = name(snapshot, own, member);
      states.put(
          name,
          heard(own, member, name).orElseGet(() -> speaksForAll ? LaneState.AWAY : unheard(name)));
    }
    return states;
  }

  private Optional<LaneState> heard(Mongod.InSet own, Member member, String name) {
    if (member.id() == own.selfId()) {
      return Optional.of(LaneState.of(own.state()));
    }
    if (snapshot.mongod(name) instanceof Mongod.Unknown unknown && unknown.refused()) {
      return Optional.of(LaneState.AWAY);
    }
    return own.peer(member.id())
        .filter(PeerView::healthy)
        .flatMap(peer -> {
          MemberState state =
              snapshot.otherMember(own, member).map(Mongod.InSet::state).orElse(peer.state());
          if (state == MemberState.PRIMARY && own.state() == MemberState.PRIMARY) {
            return Optional.of(formerPrimary(own, peer, name));
          }
          // Heartbeats have not noticed yet what an earlier pass has, and Kubernetes confirms.
          boolean isStillUnavailable =
              before.get(name) == LaneState.AWAY
                  && pod(name).filter(it -> !it.running()).isPresent()
                  && roles.isPresent();
          return Optional.of(isStillUnavailable ? LaneState.AWAY : LaneState.of(state));
        });
  }

  /** Until its next heartbeat, a new primary lists the former one as primary too. */
  private LaneState formerPrimary(Mongod.InSet own, PeerView peer, String name) {
    return before.get(name) == LaneState.AWAY || isSilent(own, peer)
        ? LaneState.AWAY
        : LaneState.SECONDARY;
  }

  /** Whether a member has missed two heartbeats. */
  static boolean isSilent(Mongod.InSet own, PeerView peer) {
    return silence(peer).compareTo(own.heartbeatInterval().multipliedBy(2)) > 0;
  }

  /** For how long a member has not answered heartbeats, or has sent none. */
  static Duration silence(PeerView peer) {
    return Collections.max(List.of(peer.silence(), peer.unheard()));
  }

  private LaneState unheard(String name) {
    LaneState labelled = labelled(name);
    return labelled == LaneState.PRIMARY ? LaneState.UNKNOWN : labelled;
  }

  private Map<String, LaneState> byLabels() {
    Map<String, LaneState> states = new HashMap<>();
    snapshot.pods().forEach(pod -> states.put(pod.name(), labelled(pod.name())));
    states.remove(snapshot.self());
    states.values().removeIf(LaneState.AWAY::equals);
    for (String name : before.keySet()) {
      states.put(name, name.equals(snapshot.self()) ? ownWithoutConfig() : labelled(name));
    }
    // A lane that is named by its host has no pod whose label could show its state.
    states.replaceAll((name, state) ->
        name.contains(":") && state != before.get(name) ? LaneState.UNKNOWN : state);
    states.remove(History.SET);
    return states;
  }

  /**
   * A mongod that is slow to answer its sidecar, or refuses its credentials, may serve the set
   * well.
   */
  private LaneState ownWithoutConfig() {
    boolean mayWork =
        snapshot.ownMongod() instanceof Mongod.Unknown unknown
            && !unknown.refused()
            && snapshot.selfPod().filter(pod -> pod.running() && !pod.terminating()).isPresent()
            && before.get(snapshot.self()) != LaneState.AWAY;
    return mayWork ? LaneState.UNKNOWN : LaneState.AWAY;
  }

  private LaneState labelled(String name) {
    if (roles.isEmpty()) {
      return LaneState.UNKNOWN;
    }
    boolean runs =
        pod(name)
            .filter(it -> it.running() && it.placement().unreportedSince().isEmpty())
            .isPresent();
    String role = roles.get().getOrDefault(name, "").toUpperCase(Locale.ROOT);
    return runs ? LaneState.of(MemberState.of(role)) : LaneState.AWAY;
  }

  private Optional<Pod> pod(String name) {
    return snapshot.pods().stream().filter(pod -> pod.name().equals(name)).findFirst();
  }
}
