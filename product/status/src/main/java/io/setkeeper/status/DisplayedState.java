package io.setkeeper.status;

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
 * fault is the sender's. Pure.
 */
public final class DisplayedState {
  private DisplayedState() {}

  /**
   * The state of a member as the snapshot's own mongod sees it, unless there is reason to doubt its
   * DOWN.
   */
  public static MemberState of(Snapshot snapshot, Member member) {
    if (!(snapshot.ownMongod() instanceof Mongod.InSet observer)) {
      return MemberState.UNKNOWN;
    }
    MemberState reported =
        observer.peer(member.id()).map(PeerView::state).orElse(MemberState.UNKNOWN);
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
}
