package io.setkeeper.status.problem;

import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import java.util.Optional;

/**
 * The state that is shown for a member. MongoDB reports DOWN for any failed heartbeat, even if the
 * fault is the sender's, and PRIMARY until it gives up on a dead primary. Pure.
 */
public final class DisplayedState {
  private DisplayedState() {}

  /**
   * The state of a member as the snapshot's own mongod sees it, unless there is reason to doubt its
   * DOWN or its PRIMARY.
   */
  public static MemberState of(Snapshot snapshot, Member member) {
    if (!(snapshot.ownMongod() instanceof Mongod.InSet observer)) {
      return MemberState.UNKNOWN;
    }
    MemberState reported =
        observer.peer(member.id()).map(PeerView::state).orElse(MemberState.UNKNOWN);
    if (reported == MemberState.PRIMARY && member.id() != observer.selfId()) {
      return snapshot.pod(member.host()).map(it -> ofPrimary(snapshot, it)).orElse(reported);
    }
    Optional<Pod> pod = snapshot.pod(member.host()).filter(Pod::running);
    if (reported != MemberState.DOWN || pod.isEmpty()) {
      return reported;
    }
    boolean mayBeCutOff = !observer.seesMajority();
    return switch (snapshot.mongod(pod.get().name())) {
      case Mongod.InSet own when mayBeCutOff -> own.state();
      case Mongod.Unknown it
          when !it.refused() && (mayBeCutOff || AccessFailure.kindOf(it).isPresent()) ->
          MemberState.UNKNOWN;
      default -> reported;
    };
  }

  /** A mongod that rejects the reader is alive, so the observer's word on it counts. */
  private static MemberState ofPrimary(Snapshot snapshot, Pod pod) {
    return switch (snapshot.mongod(pod.name())) {
      case Mongod.InSet own -> own.state();
      case Mongod.Unknown it when it.refused() || !pod.running() -> MemberState.DOWN;
      case Mongod.Unknown it when AccessFailure.kindOf(it).isPresent() -> MemberState.PRIMARY;
      default -> MemberState.UNKNOWN;
    };
  }
}
