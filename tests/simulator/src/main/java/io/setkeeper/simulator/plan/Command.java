package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.Next;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.keeper.PlanMutation;
import io.setkeeper.simulator.time.SeededRandom;

/**
 * A simulated command such as {@code setkeeper upgrade}. It reads the set, and carries out the
 * {@link Next} that its task returns. Now and then it is killed, and called again later.
 */
public final class Command {
  static final long EVERY = 2_000;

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
    RENEW_VOLUMES,
    REPLACE_MEMBER,
    SWITCH_LOGIN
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
          case SWITCH_LOGIN -> new AuthChange(cluster, new MemberAccess(cluster, random), random);
          case RENEW_VOLUMES -> new VolumeChange(cluster);
          case REPLACE_MEMBER -> new MemberReplacement(cluster, random);
        };
    Command command = new Command(cluster, random, mutation, task);
    cluster.after(random.between(15_000, 60_000), command::run);
    return command;
  }

  /**
   * Upgrades a set now.
   *
   * @param changesMind whether the user goes back when all pods are replaced
   */
  public static void upgrade(SimulatedCluster cluster, boolean changesMind) {
    Upgrading task = new Upgrading(cluster, false, changesMind);
    new Command(cluster, cluster.random().split(), PlanMutation.NONE, task).run();
  }

  /** Calls {@code migrate} after so many milliseconds. */
  public static Command migrate(
      Migrating task,
      SimulatedCluster cluster,
      SeededRandom random,
      PlanMutation mutation,
      long delay) {
    return after(delay, new Command(cluster, random, mutation, task));
  }

  /** Calls the command that spreads a set after so many milliseconds. */
  public static Command spread(
      Spreading task,
      SimulatedCluster cluster,
      SeededRandom random,
      PlanMutation mutation,
      long delay) {
    return after(delay, new Command(cluster, random, mutation, task));
  }

  private static Command after(long delay, Command command) {
    command.cluster.after(delay, command::run);
    return command;
  }

  /** Begins no more steps. What was begun continues, and a stuck pod is still deleted. */
  public void end() {
    over = true;
    task.giveUp();
  }

  private void run() {
    if (cluster.api().isUp()) {
      task.actAsUser();
      proceed(task.called());
    }
    boolean killed = task.isKilled(random);
    cluster.after(killed ? random.between(5_000, 40_000) : EVERY, this::run);
  }

  /** The user of a command that has halted or refused calls it again. */
  private <S> void proceed(Task<S> planned) {
    switch (planned.next(mutation, new SetReader(cluster).read())) {
      case Next.Do<S>(S step) -> {
        if (!over || planned.isCleanUp(step)) {
          cluster.traceOrder("step " + step);
          planned.begin(step);
        }
      }
      case Next.DeletePod<S>(String pod) -> {
        cluster.traceOrder("the stuck pod %s is deleted".formatted(pod));
        cluster.nodes().delete(pod);
      }
      case Next.Wait<S> _, Next.Halt<S> _, Next.Refuse<S> _, Next.Finished<S> _ -> {}
    }
  }
}
