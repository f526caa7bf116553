package io.setkeeper.benchmarks;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.reconcile.Reconciler;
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
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** How many decisions the sidecar makes per second for a set of 50 members, on one thread. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@Fork(3)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@SuppressWarnings("NullAway.Init") // JMH calls the method with @Setup first.
public class DecideBench {
  private static final int MEMBERS = 50;

  /** With 0, there is nothing to do. With 1, a new member is ready for its vote. */
  @Param({"0", "1"})
  public int missingVotes;

  private final Policy policy = Policy.of("rs0");
  private final Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private Snapshot snapshot;

  /** Prints the decision, so that a reader sees what is measured. */
  @Setup
  public void prepare() {
    snapshot = scene(missingVotes);
    System.out.println(decide().reason());
  }

  @Benchmark
  public Decision decide() {
    return Reconciler.decide(snapshot, policy, now);
  }

  /**
   * Fifty members of which seven are to vote. {@code missingVotes} of these seven do not have their
   * vote yet.
   */
  private static Snapshot scene(int missingVotes) {
    List<Member> members = new ArrayList<>();
    List<PeerView> peers = new ArrayList<>();
    List<Pod> pods = new ArrayList<>();
    OpTime head = new OpTime(1, 1000, 1);
    for (int i = 0; i < MEMBERS; i++) {
      HostPort host = new HostPort("mongo-" + i + ".mongo.default.svc.cluster.local", 27017);
      members.add(i < 7 - missingVotes ? Member.voter(i, host) : Member.newcomer(i, host));
      peers.add(PeerView.of(i, i == 0 ? MemberState.PRIMARY : MemberState.SECONDARY, true, head));
      pods.add(
          new Pod(
              "mongo-" + i,
              i,
              "uid-" + i,
              host,
              Optional.of("10.0.0." + i),
              true,
              Optional.empty(),
              Optional.empty()));
    }
    ReplicaSetConfig config =
        new ReplicaSetConfig("rs0", new ConfigVersion(1, 5), members, Optional.of("61a5f0c2"));
    Map<String, Mongod> mongods = new HashMap<>();
    mongods.put(
        "mongo-0",
        new Mongod.InSet(
            0,
            MemberState.PRIMARY,
            true,
            1,
            config,
            true,
            peers,
            Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
            false));
    return new Snapshot(
        "mongo-0",
        new StatefulSetView.Known("default", "mongo", MEMBERS, 0, false, true, AnnotationSpec.NONE),
        pods,
        List.of(),
        new PersistedState.Initiated("7", "61a5f0c2", MEMBERS - 1).havingCommitted(config),
        new LeaseView.Free(),
        mongods);
  }
}
