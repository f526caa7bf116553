package io.setkeeper.keeper.loop;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.keeper.Sets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Test data: passes of the control loop. */
final class Scenes {
  private static final Member FIRST = Member.voter(0, HostPort.parse("mongo-0.mongo"));
  private static final Member SECOND = Member.voter(1, HostPort.parse("mongo-1.mongo"));

  private Scenes() {}

  static Mongod primary() {
    return inSet(0, MemberState.PRIMARY, MemberState.SECONDARY);
  }

  static Mongod follower() {
    return inSet(1, MemberState.PRIMARY, MemberState.SECONDARY);
  }

  static Mongod orphan() {
    return inSet(1, MemberState.DOWN, MemberState.SECONDARY);
  }

  static Mongod silent() {
    return new Mongod.Unknown("Connection refused", true);
  }

  static Snapshot snapshot(Mongod own, boolean fresh) {
    return Sets.snapshot(
        new StatefulSetView.Known("default", "mongo", 2, 0, false, fresh, AnnotationSpec.NONE),
        List.of(),
        Map.of("mongo-0", own));
  }

  static Reconciliation waits(Mongod own) {
    return waits(own, "Waiting");
  }

  static Reconciliation waits(Mongod own, String what) {
    return new Reconciliation(
        snapshot(own, false),
        new Decision.Wait(Reason.of("rule", what, "because")),
        Optional.empty(),
        SidecarMemory.NONE);
  }

  static Reconciliation waitsOnAFreshLook(Mongod own) {
    return new Reconciliation(
        snapshot(own, true),
        new Decision.Wait(Reason.of("rule", "Waiting", "because")),
        Optional.empty(),
        SidecarMemory.NONE);
  }

  static Reconciliation rests() {
    return Sets.rests(snapshot(primary(), false));
  }

  static Reconciliation acted(Outcome outcome) {
    return new Reconciliation(
        snapshot(primary(), false),
        new Decision.Act(new Action.TakeLease(), Reason.of("rule", "Acting", "because")),
        Optional.of(outcome),
        SidecarMemory.NONE);
  }

  private static Mongod inSet(int self, MemberState first, MemberState second) {
    return new Mongod.InSet(
        self,
        self == 0 ? first : second,
        self == 0,
        1,
        new ReplicaSetConfig(
            "rs0", new ConfigVersion(1, 1), List.of(FIRST, SECOND), Optional.of("id")),
        true,
        List.of(
            PeerView.of(0, first, first != MemberState.DOWN, OpTime.NONE),
            PeerView.of(1, second, true, OpTime.NONE)),
        Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
        false);
  }
}
