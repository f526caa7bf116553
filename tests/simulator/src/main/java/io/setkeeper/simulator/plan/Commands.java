package io.setkeeper.simulator.plan;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.keeper.PlanMutation;
import io.setkeeper.simulator.mark.CommandMarks;
import io.setkeeper.simulator.plan.Command.Status;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The commands of one run. A second one may begin at any time of the first. They share only what is
 * stored in the cluster.
 *
 * <p>The invariant {@code commands-finish} holds if the second command finishes when it is repeated
 * after the faults, or is refused and has changed nothing. A user who has scaled the set down,
 * added an arbiter or a pod that is no member, or reversed a migration since its first change may
 * have to abandon it.
 */
public final class Commands {
  /** The share of the runs with a command that have a second one. */
  private static final double SECOND = 0.4;

  /** The share of the second commands that are a rebuild by the CronJob. */
  private static final double CRON_JOB = 0.2;

  /** Three rollouts of nine pods, after the slowest recovery. */
  private static final long DEADLINE = 25 * 60_000;

  private enum Kind {
    UPGRADE,
    ROTATE_KEY_FILE,
    CHANGE_CA,
    SWITCH_TLS,
    RENEW_VOLUMES,
    REPLACE_MEMBER,
    SWITCH_LOGIN
  }

  private static final List<Kind> OF_VOLUMES = List.of(Kind.RENEW_VOLUMES, Kind.REPLACE_MEMBER);

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final PlanMutation mutation;
  private final MemberAccess access;
  private final VolumeMoves moves;
  private Optional<Command> first = Optional.empty();
  private Optional<Command> second = Optional.empty();

  private Commands(SimulatedCluster cluster, SeededRandom random, PlanMutation mutation) {
    this.cluster = cluster;
    this.random = random;
    this.mutation = mutation;
    this.access = new MemberAccess(cluster, random.split());
    this.moves = new VolumeMoves(cluster, mutation);
    moves.disturb(random.split());
  }

  /** Draws the commands of a run: each kind is the first in one run of 10 to 19. */
  public static Optional<Commands> draw(
      SimulatedCluster cluster, SeededRandom random, PlanMutation mutation) {
    return Stream.of(Kind.values())
        .filter(_ -> random.happens(0.1))
        .findFirst()
        .map(kind -> new Commands(cluster, random.split(), mutation).beginningWith(kind));
  }

  /** Calls {@code migrate} after so many milliseconds, and perhaps a second command later. */
  public static Commands migrating(
      Migrating task,
      SimulatedCluster cluster,
      SeededRandom random,
      PlanMutation mutation,
      long delay) {
    Commands commands = new Commands(cluster, random, mutation);
    commands.call(task, delay, List.of(Kind.values()));
    return commands;
  }

  /** Commands that change the same objects meet more often than others. */
  private Commands beginningWith(Kind kind) {
    List<Kind> rivals = OF_VOLUMES.contains(kind) ? OF_VOLUMES : List.of(kind);
    call(
        task(kind, true),
        random.between(15_000, 60_000),
        random.happens(0.5) ? rivals : List.of(Kind.values()));
    return this;
  }

  private void call(Task<?> task, long delay, List<Kind> seconds) {
    Command command = Command.after(delay, task, cluster, random.split(), mutation);
    first = Optional.of(command);
    if (random.happens(SECOND)) {
      Task<?> beside =
          random.happens(CRON_JOB)
              ? new MemberReplacement(cluster, moves, random.split(), true)
              : task(random.oneOf(seconds), false);
      second =
          Optional.of(new Command(cluster, random.split(), mutation, beside, "second command"));
      long lag = random.between(0, random.happens(0.4) ? Command.EVERY : 100_000);
      second.get().callBeside(command, delay + lag);
    }
  }

  private Task<?> task(Kind kind, boolean isFirst) {
    SeededRandom user = random.split();
    return switch (kind) {
      case UPGRADE -> new Upgrading(cluster, user.happens(0.3), isFirst && user.happens(0.2));
      case ROTATE_KEY_FILE ->
          new KeyChange(cluster, access, isFirst || user.happens(0.5) ? "new" : "another");
      case CHANGE_CA -> new CaChange(cluster, access);
      case SWITCH_TLS -> new TlsChange(cluster, access, user);
      case SWITCH_LOGIN -> new AuthChange(cluster, access, user);
      case RENEW_VOLUMES -> new VolumeChange(cluster, moves);
      case REPLACE_MEMBER -> new MemberReplacement(cluster, moves, user, false);
    };
  }

  /**
   * Ends the first command, and repeats the second until it has ended. Returns whether the run can
   * continue.
   */
  public boolean end() {
    moves.endFaults();
    first.ifPresent(Command::end);
    return second.map(this::finish).orElse(true);
  }

  private boolean finish(Command command) {
    command.endFaults();
    long deadline = cluster.timeline().now() + DEADLINE;
    while (!isUndercut(command)
        && command.status() instanceof Status.Working
        && cluster.timeline().now() < deadline) {
      if (!cluster.runUntil(cluster.timeline().now() + 1_000)) {
        return false;
      }
    }
    boolean hasChanged = command.firstWriteAt().isPresent();
    if (command.status() instanceof Status.Finished) {
      if (hasChanged) {
        cluster.marks().reached(CommandMarks.SECOND_FINISHES);
      }
    } else if (command.status() instanceof Status.Refused && !hasChanged) {
      cluster.marks().reached(CommandMarks.SECOND_REFUSED);
    } else if (!isUndercut(command)) {
      cluster.violates(
          new Violation("commands-finish", "the second command remains " + command.status()));
    }
    command.end();
    return cluster.violation().isEmpty();
  }

  private boolean isUndercut(Command command) {
    StatefulSetView.Known now = cluster.statefulSet();
    return command.firstWriteAt().stream()
        .boxed()
        .flatMap(at -> cluster.api().wantedSince(at).stream())
        .anyMatch(it ->
            it.size() > now.size()
                || addsArbiter(it, now)
                || addsNonMember(it, now)
                || isHandedBack());
  }

  /** Whether there are more pods than before that the size annotation keeps out of the set. */
  private static boolean addsNonMember(StatefulSetView.Known before, StatefulSetView.Known now) {
    return now.replicas() > Math.max(before.replicas(), now.size());
  }

  private static boolean addsArbiter(StatefulSetView.Known before, StatefulSetView.Known now) {
    return IntStream.range(before.size(), now.size())
        .anyMatch(it -> now.annotations().member(it).arbiter());
  }

  private boolean isHandedBack() {
    return cluster.phase().filter(it -> !it.takesOver()).isPresent();
  }
}
