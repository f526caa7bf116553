package io.setkeeper.simulator.fault;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The simulated operator: a user who helps when a set can't recover by itself. The operator reads
 * the reasons that the sidecars give, and writes the order that they print, for the freshest
 * survivor. Once called, the operator checks the set every few seconds.
 */
final class Operator implements SidecarObserver {
  private static final long EVERY = 3_000;

  /**
   * The number of checks without a primary before the operator acts. MongoDB elects a primary by
   * itself within 12 s.
   */
  private static final int CHECKS_BEFORE_ACTING = 5;

  private final SimulatedCluster cluster;
  private final RecoveryRequests recovery;
  private final FreshStarts freshStarts;
  private final OperatorRemedies remedies;
  private final Map<String, String> reasons = new HashMap<>();
  private boolean called;
  private int withoutPrimary;
  private int held;

  /**
   * @param lostForGood whether the pod of an ordinal is lost for good, with its volume
   */
  Operator(SimulatedCluster cluster, IntPredicate lostForGood) {
    this.cluster = cluster;
    this.recovery = new RecoveryRequests(cluster, lostForGood);
    this.freshStarts = new FreshStarts(cluster);
    this.remedies = new OperatorRemedies(cluster);
    cluster.observe(this);
  }

  /** Keeps what a mongod has refused, beside the reasons of the sidecars. */
  @Override
  public void done(Snapshot snapshot, Action action, Outcome outcome) {
    if (outcome instanceof Outcome.Refused(String why, _)) {
      reasons.put("the mongod of " + snapshot.self(), why);
    }
  }

  void call() {
    if (!called) {
      called = true;
      check();
    }
  }

  @Override
  public void decided(Snapshot snapshot, Decision decision) {
    reasons.put(snapshot.self(), decision.reason().why());
  }

  private void check() {
    if (!called) {
      return;
    }
    boolean hasPrimary = cluster.primary().isPresent();
    withoutPrimary = hasPrimary ? 0 : withoutPrimary + 1;
    held = isCommitted() && !isHeldUp() ? 0 : held + 1;
    if (!cluster.api().isUp()) {
      // No annotation can be written.
    } else if (hasPrimary) {
      remedies.apply(reasons);
      if (held >= CHECKS_BEFORE_ACTING) {
        bringBackVoters(); // arbiters can elect a primary, but acknowledge no write
      }
    } else if (withoutPrimary >= CHECKS_BEFORE_ACTING && !bringBackVoters() && !restartTheLost()) {
      recovery.order(reasons);
      freshStarts.order(reasons);
    }
    cluster.after(EVERY, this::check);
  }

  private boolean isCommitted() {
    return cluster
        .primary()
        .map(SimulatedMongod::ask)
        .filter(said -> said instanceof Mongod.InSet in && in.committed())
        .isPresent();
  }

  /**
   * Returns whether the primary's sidecar waits for data-bearing voters before it removes a member.
   */
  private boolean isHeldUp() {
    return cluster
        .primary()
        .map(primary -> reasons.getOrDefault(primary.place(), ""))
        .filter(why -> why.contains("would not be a healthy majority"))
        .isPresent();
  }

  /**
   * Scales the StatefulSet up again if that brings back voters that were scaled down before they
   * were removed, and whose volumes still exist. The sidecars remove them in order later. The same
   * applies to a volume that is fresher than the volume of every pod: the sidecars of empty pods
   * report that its PVC may hold the set.
   */
  private boolean bringBackVoters() {
    int replicas = cluster.statefulSet().replicas();
    IntStream voters =
        cluster.volumes().stream()
            .flatMap(volume -> volume.config().stream())
            .flatMap(config -> config.voters().stream())
            .map(voter -> cluster.statefulSet().ordinalOf(voter.host()))
            .flatMapToInt(OptionalInt::stream);
    IntStream fresher =
        cluster.api().state().pvcs().stream().mapToInt(Pvc::ordinal).filter(this::hasMore);
    int wanted =
        IntStream.concat(voters, fresher)
            .filter(
                ordinal -> cluster.nodes().volume(ordinal).filter(v -> !v.isEmpty()).isPresent())
            .max()
            .orElse(-1);
    if (wanted < replicas) {
      return false;
    }
    cluster.api().order("scaled back up to " + (wanted + 1), StatefulSetEdits.scaleTo(wanted + 1));
    return true;
  }

  private boolean hasMore(int ordinal) {
    return cluster
        .nodes()
        .volume(ordinal)
        .filter(volume ->
            cluster.nodes().pods().stream()
                .allMatch(p -> volume.oplog().at().compareTo(p.volume().oplog().at()) > 0))
        .isPresent();
  }

  /**
   * Restarts mongods that did not find themselves in their config. This happens to a mongod that
   * starts before its own DNS name resolves, and it does not check again. If no other member can
   * inform it, only a restart helps.
   */
  private boolean restartTheLost() {
    boolean any = false;
    for (PodRun pod : List.copyOf(cluster.nodes().pods())) {
      boolean isLost =
          pod.mongod()
              .filter(m -> m.state() == MemberState.REMOVED)
              .flatMap(SimulatedMongod::config)
              .flatMap(c -> c.member(Names.host(pod.ordinal())))
              .isPresent();
      if (isLost) {
        cluster.nodes().crashMongod(pod);
        any = true;
      }
    }
    return any;
  }
}
