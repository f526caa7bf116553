package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.plan.Lockstep;
import io.setkeeper.core.plan.SecretRotation;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.RollOutChecks;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.cluster.DeploymentClient;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.problem.RemedyCommands;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The course of every rotation, for one set or for the parts of a cluster in {@link Lockstep}. Its
 * {@link Rotator} knows the secret.
 */
public final class RotationProcedure<R, S> implements SetProcedure {
  private final OperationTarget target;
  private final PodTemplate template;
  private final RotationMembers members;
  private final Rotator<R, S> rotator;
  private final RemedyCommands commands;
  private Optional<Rotator.Start> start = Optional.empty();
  private List<ObservedSet> sets = List.of();

  /** A StatefulSet, and what the rotator has read for it. */
  private record Part<R>(ObservedSet set, R now) {}

  public RotationProcedure(
      OperationTarget target,
      PodTemplate template,
      RotationMembers members,
      Rotator<R, S> rotator) {
    this.target = target;
    this.template = template;
    this.members = members;
    this.rotator = rotator;
    this.commands = new RemedyCommands(target.runtime(), target.set().namespace());
  }

  @Override
  public ObservedSet read() {
    sets = members.readParts();
    ObservedSet set = DeploymentClient.focus(sets);
    if (set.status().mongodb().standIn()) {
      throw new BlockedException(RotationReason.STAND_IN.with());
    }
    return set;
  }

  /** The names of all pods at the last read. */
  public List<String> pods() {
    return sets.stream().flatMap(it -> it.podObjects().stream()).map(Json::name).toList();
  }

  private List<Part<R>> parts() {
    return sets.stream().map(it -> new Part<>(it, rotator.read(it))).toList();
  }

  private List<S> left(Part<R> part) {
    return rotator.left(part.now(), part.set());
  }

  /** A rotation has begun if any part shows that, and has ended only if all do. */
  private Rotator.Start start(List<Part<R>> parts) {
    Part<R> first =
        parts.stream()
            .sorted(
                Comparator.<Part<R>, Boolean>comparing(it -> !rotator.hasBegun(it.now(), it.set()))
                    .thenComparing(it -> left(it).isEmpty())
                    .thenComparing(it ->
                        !rotator.hasBegun(it.now(), it.set())
                            || it.set().forPlan().rollOut().isEmpty()))
            .findFirst()
            .orElseThrow();
    return rotator.start(first.now(), first.set());
  }

  @Override
  public Plan plan(ObservedSet set) {
    List<Part<R>> parts = parts();
    // The first read sets the goal. If a rotation ends after it, no second one begins.
    Rotator.Start found = start.orElseGet(() -> start(parts));
    start = Optional.of(found);
    if (found.nothingToDo().isPresent()) {
      return Plan.withoutSteps(List.of(found.nothingToDo().get()));
    }
    List<Lockstep.Turn<S>> turns = rotator.order().merge(parts.stream().map(this::left).toList());
    List<S> left = turns.stream().map(Lockstep.Turn::step).toList();
    Set<StepReason> obstacles = new LinkedHashSet<>();
    List<StepReason> notes = new ArrayList<>();
    SecretConsumers others =
        new SecretConsumers(
            target.set(),
            target.kube().list(Kind.POD, target.set().namespace()),
            set.view().cluster().flatMap(_ -> ShardedCluster.of(target.kube(), target.set())));
    for (Part<R> part : parts) {
      ObservedSet it = part.set();
      PodTemplate own =
          parts.size() == 1 ? template : MongoSet.template(target.kube(), it.statefulSet());
      if (rotator.replacesPods(left(part)) && !(it.isRouter() && left(part).isEmpty())) {
        RollOutChecks.obstacles(it, own).forEach(why -> obstacles.add(it.about(why)));
        members.warnings(it).forEach(note -> notes.add(it.about(note)));
      }
      obstacles.addAll(rotator.obstacles(part.now(), own, others));
    }
    if (rotator.shutsOthersOut(left)) {
      obstacles.addAll(members.elsewhere());
    }
    notes.addAll(rotator.notes(left, others));
    set.sites().flatMap(_ -> rotator.siteNote(left, set, commands)).ifPresent(notes::add);
    List<Plan.Step> steps =
        left.isEmpty()
            ? List.of(new Plan.Step(RotationReason.AWAIT_PODS.with()))
            : turns.stream().map(this::describe).toList();
    return new Plan(
        found.state(),
        steps,
        List.copyOf(obstacles),
        List.copyOf(notes),
        List.of(RotationReason.EACH_STEP_WAITS.with()));
  }

  private Plan.Step describe(Lockstep.Turn<S> turn) {
    ObservedSet set = sets.get(turn.part());
    StepReason what = rotator.describe(turn.step(), set);
    return new Plan.Step(rotator.order().isOwn(turn.step()) ? set.about(what) : what);
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    Plan plan = plan(set);
    BlockedException.throwIfAny(plan.obstacles(), RotationReason.CANT_BEGIN::with);
    Optional<StepReason> unhealthy =
        start
            .filter(it -> it.nothingToDo().isEmpty())
            .flatMap(it -> SecretRotation.obstacle(set.forPlan(), it.hasBegun()))
            .map(set::about);
    if (unhealthy.isPresent()) {
      throw new BlockedException(
          new StepResult.Blocked(unhealthy.get(), true, List.of(whenUnhealthy())));
    }
    return plan.notes();
  }

  /** To a client with the wrong key, a healthy set does not seem so. */
  private StepReason whenUnhealthy() {
    return members
        .keyFile()
        .map(entry -> RotationReason.NEEDS_HEALTH_AND_KEY.with(entry.key(), entry.secret()))
        .orElseGet(() -> RotationReason.NEEDS_HEALTH.with());
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet set) {
    if (start.flatMap(Rotator.Start::nothingToDo).isPresent()) {
      return List.of();
    }
    List<ObservedSet> restarting =
        parts().stream().filter(it -> rotator.replacesPods(left(it))).map(Part::set).toList();
    List<StepReason> notes = new ArrayList<>(SideEffects.ofRestarts(restarting));
    if (rotator instanceof PasswordRotator) {
      sets.forEach(it -> notes.addAll(SideEffects.ofNewCredentials(it)));
    }
    return List.copyOf(notes);
  }

  @Override
  public StepResult step(ObservedSet set) {
    Optional<StepReason> nothingToDo = start.flatMap(Rotator.Start::nothingToDo);
    if (nothingToDo.isPresent()) {
      return new StepResult.Done(List.of(nothingToDo.get()));
    }
    List<Part<R>> parts = parts();
    List<Lockstep.Part<S>> plans = parts.stream().map(this::decide).toList();
    int turn = rotator.order().next(plans);
    Part<R> part = parts.get(turn);
    return carryOut(
        plans.get(turn).next().map(step -> step, part.set()::about),
        part.set(),
        target.patches(),
        step -> apply(step, part),
        () -> summary(set));
  }

  private Lockstep.Part<S> decide(Part<R> part) {
    SetState state = part.set().forPlan();
    return new Lockstep.Part<>(state, left(part), rotator.next(state, left(part)));
  }

  private StepResult apply(S step, Part<R> part) {
    rotator.checkOtherSite(step, part.now(), part.set(), members.otherSite(), commands);
    StepResult result = rotator.apply(step, part.now(), part.set());
    return rotator.order().isOwn(step) ? result.map(part.set()::about) : result;
  }

  private List<StepReason> summary(ObservedSet set) {

    return Stream.concat(
            Stream.of(
                    List.of(rotator.reached()),
                    members.afterwards(),
                    set.sites().flatMap(_ -> rotator.siteNote(List.of(), set, commands)).stream()
                        .toList())
                .flatMap(List::stream),
            rotator.entries().stream()
                .map(it ->
                    RotationReason.UPDATE_SECRET.with(
                        it.key(), it.secret(), commands.secret(it.secret(), it.key()))))
        .toList();
  }

  @Override
  public void close() {
    members.close();
  }
}
