package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.run.SimulatedCluster;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.trace.Trace;
import java.util.Optional;

/**
 * A simulated command such as {@code setkeeper upgrade}. It reads the set, and begins the step that
 * {@link Next} allows. Now and then it is killed, and called again later.
 */
public final class Command {
  private static final long EVERY = 2_000;

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final PlanMutation mutation;
  private final Task<?> task;
  private boolean over;

  private Command(
      SimulatedCluster cluster, SeededRandom random, PlanMutation mutation, Task<?> task) {
    this.cluster = cluster;
    this.random = random;
    this.mutation = mutation;
    this.task = task;
  }

  /** The commands that the simulator has. */
  public enum Kind {
    UPGRADE,
    ROTATE_KEY_FILE,
    CHANGE_CA,
    SWITCH_TLS,
    RENEW_VOLUMES
  }

  /** Calls a command after some time, as one of many different users would. */
  public static Command later(
      Kind kind, SimulatedCluster cluster, SeededRandom random, PlanMutation mutation) {
    Task<?> task =
        switch (kind) {
          case UPGRADE -> new Upgrading(cluster, random.happens(0.3), random.happens(0.2));
          case ROTATE_KEY_FILE -> new KeyChange(cluster, new MemberAccess(cluster, random));
          case CHANGE_CA -> new CaChange(cluster, new MemberAccess(cluster, random));
          case SWITCH_TLS -> new TlsChange(cluster, new MemberAccess(cluster, random), random);
          case RENEW_VOLUMES -> new VolumeChange(cluster);
        };
    Command command = new Command(cluster, random, mutation, task);
    cluster.timeline().after(random.between(15_000, 60_000), command::look);
    return command;
  }

  /** Upgrades a set now, and does not go back. */
  public static void upgrade(SimulatedCluster cluster) {
    Upgrading task = new Upgrading(cluster, false, false);
    new Command(cluster, cluster.random().split(), PlanMutation.NONE, task).look();
  }

  /** Begins no more steps. What was begun goes on by itself. */
  public void end() {
    over = true;
    task.giveUp();
  }

  private void look() {
    if (cluster.api().isUp()) {
      task.attend();
      if (!over) {
        proceed(task);
      }
    }
    boolean killed = random.happens(0.05);
    cluster.timeline().after(killed ? random.between(5_000, 40_000) : EVERY, this::look);
  }

  private <S> void proceed(Task<S> planned) {
    SetState set = new SetState(rollOut(), versions(cluster), obstacle());
    if (mutation.next(planned, set) instanceof Next.Do<S>(S step)) {
      cluster.trace().add(cluster.timeline().now(), "api", Trace.Kind.ORDER, "step " + step);
      planned.begin(step);
    }
  }

  private Optional<SetState.RollOut> rollOut() {
    return cluster.nodes().arePodsChanging()
        ? Optional.of(new SetState.RollOut(0, cluster.nodes().pods().size(), Optional.empty()))
        : Optional.empty();
  }

  private Optional<String> obstacle() {
    return cluster.nodes().areAllReady() ? cluster.lacks() : Optional.of("a pod is not ready");
  }

  /** The primary's release and the FCV. */
  static Optional<Compatibility> versions(SimulatedCluster cluster) {
    return cluster
        .primary()
        .map(SimulatedMongod::ask)
        .flatMap(said -> said instanceof Mongod.InSet in ? in.compatibility() : Optional.empty());
  }
}
