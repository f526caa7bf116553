package io.setkeeper.operations.rotate;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SecretRotation;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.operations.BlockedException;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.OperationTarget;
import io.setkeeper.operations.Plan;
import io.setkeeper.operations.Procedure;
import io.setkeeper.operations.RollOutChecks;
import io.setkeeper.operations.StepResult;
import io.setkeeper.status.problem.Commands;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The course of every rotation. Its {@link Rotator} knows the secret. */
final class RotationProcedure<R, S> implements Procedure {
  private final OperationTarget target;
  private final PodTemplate template;
  private final Members members;
  private final Rotator<R, S> rotator;
  private Optional<Rotator.Start> start = Optional.empty();

  RotationProcedure(
      OperationTarget target, PodTemplate template, Members members, Rotator<R, S> rotator) {
    this.target = target;
    this.template = template;
    this.members = members;
    this.rotator = rotator;
  }

  @Override
  public ObservedSet read() {
    ObservedSet set = members.read();
    if (set.status().mongodb().standIn()) {
      throw new BlockedException(RotationReason.STAND_IN.with());
    }
    return set;
  }

  @Override
  public Plan plan(ObservedSet set) {
    R now = rotator.read(set);
    // The first read sets the goal. If a rotation ends after it, no second one begins.
    Rotator.Start found = start.orElseGet(() -> rotator.start(now, set));
    start = Optional.of(found);
    if (found.nothingToDo().isPresent()) {
      return new Plan(
          List.of(), List.of(), List.of(), List.of(), List.of(found.nothingToDo().get()));
    }
    List<S> left = rotator.left(now, set);
    List<StepReason> obstacles = new ArrayList<>();
    List<StepReason> notes = new ArrayList<>();
    if (rotator.replacesPods(left)) {
      obstacles.addAll(RollOutChecks.obstacles(set, template));
      notes.addAll(members.warnings(set));
    }
    SecretReaders others =
        new SecretReaders(target.set(), target.kube().list(Kind.POD, target.set().namespace()));
    obstacles.addAll(rotator.obstacles(now, template, others));
    notes.addAll(rotator.notes(left, others));
    List<Plan.Step> steps =
        left.isEmpty()
            ? List.of(new Plan.Step(RotationReason.AWAIT_PODS.with()))
            : left.stream().map(step -> new Plan.Step(rotator.describe(step, set))).toList();
    return new Plan(
        found.state(),
        steps,
        List.copyOf(obstacles),
        List.copyOf(notes),
        List.of(RotationReason.EACH_STEP_WAITS.with()));
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    Plan plan = plan(set);
    if (!plan.obstacles().isEmpty()) {
      throw new BlockedException(
          StepResult.Blocked.before(plan.obstacles(), RotationReason.CANT_BEGIN::with));
    }
    Optional<StepReason> unhealthy =
        start
            .filter(it -> it.nothingToDo().isEmpty())
            .flatMap(it -> SecretRotation.obstacle(set.forPlan(), it.hasBegun()));
    if (unhealthy.isPresent()) {
      throw new BlockedException(
          new StepResult.Blocked(unhealthy.get(), true, List.of(whenUnhealthy())));
    }
    return plan.notes();
  }

  /** With the wrong key as the login, a healthy set does not seem so. */
  private StepReason whenUnhealthy() {
    return members
        .keyFile()
        .map(entry -> RotationReason.NEEDS_HEALTH_AND_KEY.with(entry.key(), entry.secret()))
        .orElseGet(() -> RotationReason.NEEDS_HEALTH.with());
  }

  @Override
  public StepResult step(ObservedSet set) {
    Optional<StepReason> nothingToDo = start.flatMap(Rotator.Start::nothingToDo);
    if (nothingToDo.isPresent()) {
      return new StepResult.Done(List.of(nothingToDo.get()));
    }
    R now = rotator.read(set);
    Next<S> next = rotator.next(set.forPlan(), rotator.left(now, set));
    return carryOut(
        next, set, target.patches(), step -> rotator.apply(step, now, set), this::summary);
  }

  private List<StepReason> summary() {
    Commands commands = new Commands(target.place(), target.set().namespace());
    return Stream.concat(
            Stream.of(rotator.reached()),
            rotator.entries().stream()
                .map(
                    it ->
                        RotationReason.UPDATE_SECRET.with(
                            it.key(), it.secret(), commands.secret(it.secret(), it.key()))))
        .toList();
  }

  @Override
  public void close() {
    members.close();
  }
}
