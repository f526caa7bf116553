package io.setkeeper.simulator.plan;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.keeper.PlanMutation;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.mark.CommandMarks;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A simulated command such as {@code setkeeper upgrade}. It reads the set, and carries out the
 * {@link Next} that its task returns. Time passes before each {@link Write}. Now and then the
 * command is killed, and called again later. Its user also repeats a call that has halted or was
 * refused.
 */
public final class Command {
  static final long EVERY = 2_000;

  /** The share of writes that wait for a suspended laptop or a slow API server. */
  private static final double LATE = 0.25;

  /** How a call stands after its last read. */
  sealed interface Status {
    record Working(Object decision) implements Status {}

    record Finished() implements Status {}

    /** It was refused or has halted, and a healthy set would not change that. */
    record Refused(Object why) implements Status {}
  }

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final PlanMutation mutation;
  private final Task<?> task;
  private final String name;
  private Optional<Command> other = Optional.empty();
  private Status status = new Status.Working("it was not called");
  private OptionalLong firstWriteAt = OptionalLong.empty();
  private int writes;
  private int interruptions;
  private boolean isCalled;
  private boolean isNewCall = true;
  private boolean hasFaults = true;
  private boolean over;

  /**
   * @param name how the trace calls it
   */
  Command(
      SimulatedCluster cluster,
      SeededRandom random,
      PlanMutation mutation,
      Task<?> task,
      String name) {
    this.cluster = cluster;
    this.random = random;
    this.mutation = mutation;
    this.task = task;
    this.name = name;
  }

  /**
   * Upgrades a set now, without faults.
   *
   * @param changesMind whether the user goes back when all pods are replaced
   */
  public static void upgrade(SimulatedCluster cluster, boolean changesMind) {
    Upgrading task = new Upgrading(cluster, false, changesMind);
    after(0, task, cluster, cluster.random().split(), PlanMutation.NONE).endFaults();
  }

  /** Calls the first command of a run after so many milliseconds. */
  public static Command after(
      long delay,
      Task<?> task,
      SimulatedCluster cluster,
      SeededRandom random,
      PlanMutation mutation) {
    Command command = new Command(cluster, random, mutation, task, "first command");
    cluster.after(delay, command::call);
    return command;
  }

  /** Calls this command after so many milliseconds, beside another one. */
  void callBeside(Command first, long delay) {
    other = Optional.of(first);
    first.other = Optional.of(this);
    cluster.after(delay, this::call);
  }

  Status status() {
    return status;
  }

  /** When it first changed something; empty if it has not. */
  OptionalLong firstWriteAt() {
    return firstWriteAt;
  }

  /** Kills the command and calls it again. From now on, no write is late. */
  public void endFaults() {
    hasFaults = false;
    interruptions++;
    if (isCalled) {
      status = new Status.Working("it is called again");
      callAgain(0);
    }
  }

  /** Begins no more steps. What was begun continues, and a stuck pod is still deleted. */
  public void end() {
    over = true;
    endFaults();
    task.giveUp();
  }

  private void call() {
    isCalled = true;
    run();
  }

  private void callAgain(long millis) {
    isNewCall = true;
    later(millis, this::run);
  }

  private void later(long millis, Runnable what) {
    int before = interruptions;
    cluster.after(
        millis,
        () -> {
          if (interruptions == before) {
            what.run();
          }
        });
  }

  private void run() {
    Optional<Write> write = Optional.empty();
    if (cluster.api().isUp()) {
      task.actAsUser();
      write = read(task.called());
    }
    write.ifPresentOrElse(this::send, this::pause);
  }

  private void pause() {
    if (task.isKilled(random) && hasFaults) {
      callAgain(random.between(5_000, 40_000));
    } else {
      later(EVERY, this::run);
    }
  }

  private <S> Optional<Write> read(Task<S> planned) {
    if (isNewCall) {
      Optional<String> refusal = conflict(planned);
      if (refusal.isPresent()) {
        status = new Status.Refused(refusal.get());
        return Optional.empty();
      }
      isNewCall = false;
      planned.call();
    }
    SetState set = new SetReader(cluster).read();
    Next<S> next = planned.next(mutation, set);
    status = new Status.Working(next);
    switch (next) {
      case Next.Do<S>(S step) -> {
        if (!over || planned.isCleanUp(step)) {
          trace("step " + step);
          return Optional.of(planned.write(step));
        }
      }
      case Next.DeletePod<S>(String pod) -> {
        trace("the stuck pod %s is to be deleted".formatted(pod));
        return Optional.of(Write.podDeletion(cluster, Names.ordinal(pod)));
      }
      case Next.Halt<S>(StepReason why) -> stop(set, why);
      case Next.Refuse<S>(StepReason why) -> stop(set, why);
      case Next.Finished<S> _ -> status = new Status.Finished();
      case Next.Wait<S> _ -> {}
    }
    return Optional.empty();
  }

  private void stop(SetState set, StepReason why) {
    isNewCall = true;
    if (set.obstacle().isEmpty() && set.rollOut().isEmpty()) {
      status = new Status.Refused(why);
    }
  }

  /**
   * Asks the table of conflicts, as a call does when it begins (module engine, OperationGuard;
   * module operations, OperationInventory). The recorded phase of a migration counts as reached.
   */
  private Optional<String> conflict(Task<?> planned) {
    OperationKind kind = planned.kind();
    Optional<OperationKind> blocking =
        Situation.of(new SetReader(cluster).snapshot())
            .migration()
            .map(it -> it.phase().takesOver())
            .filter(it -> kind.waitsFor(OperationKind.MIGRATION, !it, it))
            .map(_ -> OperationKind.MIGRATION)
            .or(() -> other.flatMap(it -> it.blocking(kind)).filter(_ -> writes == 0));
    blocking.ifPresent(it -> cluster.marks().reached(CommandMarks.waitsFor(it)));
    return blocking.map(it -> "it conflicts with " + it);
  }

  private Optional<OperationKind> blocking(OperationKind kind) {
    Task<?> planned = task.called();
    boolean isUnfinished = writes > 0 && !(status instanceof Status.Finished);
    boolean isInStep = cluster.nodes().isRollingOut() || planned.holdsVote();
    return Optional.of(planned.kind())
        .filter(it -> it != OperationKind.MIGRATION && isUnfinished)
        .filter(it -> kind.waitsFor(it, isInStep, false));
  }

  private void send(Write write) {
    boolean isLate = hasFaults && random.happens(LATE);
    if (isLate && random.happens(0.2)) {
      trace("it is killed before a write");
      callAgain(random.between(5_000, 40_000));
      return;
    }
    int othersBefore = otherWrites();
    later(
        isLate ? random.between(2_000, 30_000) : random.between(5, 300),
        () -> arrive(write, isLate, otherWrites() > othersBefore));
  }

  /** After a conflict, the command reads again. An outage ends the call. */
  private void arrive(Write write, boolean isLate, boolean isOvertaken) {
    if (!cluster.api().isUp()) {
      callAgain(EVERY);
    } else if (write.isCurrent().getAsBoolean() || mutation.skips().test(write.precondition())) {
      trace("its write arrives");
      markWrite(isLate, isOvertaken);
      firstWriteAt = OptionalLong.of(firstWriteAt.orElse(cluster.timeline().now()));
      writes++;
      write.change().run();
      write.next().ifPresentOrElse(it -> send(it.get()), this::pause);
    } else {
      trace("409 Conflict: its write names another " + write.precondition());
      cluster.marks().reached(CommandMarks.conflict(isOvertaken));
      pause();
    }
  }

  private void markWrite(boolean isLate, boolean isOvertaken) {
    if (isLate) {
      cluster.marks().reached(CommandMarks.LATE_WRITE);
    }
    if (isOvertaken) {
      cluster.marks().reached(CommandMarks.OVERTAKEN_WRITE);
    }
    other
        .filter(it -> it.writes > 0 && !(it.status instanceof Status.Finished))
        .map(it -> it.task.getClass() == task.getClass())
        .ifPresent(isSame -> cluster.marks().reached(CommandMarks.bothWrite(isSame)));
  }

  private int otherWrites() {
    return other.map(it -> it.writes).orElse(0);
  }

  private void trace(String what) {
    cluster.traceOrder(name + ": " + what);
  }
}
