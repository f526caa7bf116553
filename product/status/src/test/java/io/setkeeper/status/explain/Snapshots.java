package io.setkeeper.status.explain;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.remote.cluster.MongoSet;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Snapshots of a set {@code db} with the pods db-0, db-1 and so on, whose primary is db-0. */
public final class Snapshots {
  static final Instant AT = Instant.parse("2026-01-01T12:00:00Z");

  private Snapshots() {}

  /** The explanation of a snapshot. */
  static SetExplanation account(Snapshot look) {
    return SetExplanation.of("a test", AT, "shop", "db", "rs0", look);
  }

  /**
   * A snapshot of members with these hosts, each with a pod, and of further pods that are not
   * members yet.
   */
  public static Snapshot of(boolean paused, int pods, List<HostPort> hosts) {
    List<Member> members =
        IntStream.range(0, hosts.size()).mapToObj(i -> Member.voter(i, hosts.get(i))).toList();
    Map<String, Mongod> mongods = new HashMap<>();
    for (int i = 0; i < pods; i++) {
      mongods.put(
          "db-" + i,
          i < hosts.size() ? inSet(i, members) : new Mongod.Uninitiated(true, Optional.of("rs0")));
    }
    return new Snapshot(
        "db-0",
        new StatefulSetView.Known(
            "default", "db", pods, 0, false, true, AnnotationSpec.NONE.withPaused(paused)),
        IntStream.range(0, pods).mapToObj(Snapshots::pod).toList(),
        List.of(),
        new PersistedState.Initiated("1", "65aa", hosts.size() - 1)
            .havingCommitted(config(members)),
        new LeaseView.Held("db-0", AT.minusSeconds(60)),
        mongods);
  }

  static Snapshot with(Snapshot look, PersistedState record, Map<String, Mongod> mongods) {
    return new Snapshot(
        look.self(), look.statefulSet(), look.pods(), look.pvcs(), record, look.lease(), mongods);
  }

  public static HostPort host(int ordinal) {
    return HostPort.parse("db-%d.db.shop.svc.cluster.local:27017".formatted(ordinal));
  }

  static List<HostPort> hosts(int count) {
    return IntStream.range(0, count).mapToObj(Snapshots::host).toList();
  }

  /** The hosts that the old sidecar uses if it does not know the name of a Service. */
  static List<HostPort> addresses(int count) {
    return IntStream.range(0, count).mapToObj(i -> new HostPort("10.0.0." + i, 27017)).toList();
  }

  public static MongoSet set(int replicas) {
    return new MongoSet(
        "shop",
        "db",
        "rs0",
        replicas,
        0,
        "db",
        "cluster.local",
        "mongo",
        27017,
        false,
        false,
        List.of());
  }

  public static Pod pod(int ordinal) {
    return new Pod(
        "db-" + ordinal,
        ordinal,
        "uid-" + ordinal,
        host(ordinal),
        Optional.of("10.0.0." + ordinal),
        true,
        Optional.empty(),
        Optional.empty());
  }

  private static ReplicaSetConfig config(List<Member> members) {
    return new ReplicaSetConfig("rs0", new ConfigVersion(2, 7), members, Optional.of("65aa"));
  }

  private static Mongod inSet(int self, List<Member> members) {
    List<PeerView> peers =
        members.stream()
            .map(m -> PeerView.of(m.id(), state(m.id()), true, new OpTime(2, 1000 - m.id(), 1)))
            .toList();
    return inSet(self, members, peers);
  }

  /** The answer of a member, whose own state is among those of the peers. */
  public static Mongod.InSet inSet(int self, List<Member> members, List<PeerView> peers) {
    MemberState state = peers.get(self).state();
    boolean isPrimary = state == MemberState.PRIMARY;
    return new Mongod.InSet(
        self,
        state,
        isPrimary,
        2,
        config(members),
        isPrimary,
        peers,
        Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
        true);
  }

  private static MemberState state(int id) {
    return id == 0 ? MemberState.PRIMARY : MemberState.SECONDARY;
  }
}
