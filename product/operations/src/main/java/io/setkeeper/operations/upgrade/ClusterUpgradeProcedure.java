package io.setkeeper.operations.upgrade;

import io.setkeeper.core.plan.Lockstep;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.UpgradeStep;
import io.setkeeper.core.plan.sharding.ClusterStep;
import io.setkeeper.core.plan.sharding.ClusterUpgrade;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StepResult;
import io.setkeeper.mongodb.Mongods;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The procedure that carries out a {@link ClusterUpgrade}, with an {@link UpgradeProcedure} for
 * each part.
 */
final class ClusterUpgradeProcedure implements SetProcedure {
  private final ClusterUpgradeClient cluster;
  private final UpgradeRequest request;

  /** The image that this command has given to a part. */
  private final Map<String, String> written = new HashMap<>();

  private Optional<TargetVersion> target;

  ClusterUpgradeProcedure(OperationTarget on, UpgradeRequest request, ImageCheck images) {
    this.cluster = new ClusterUpgradeClient(on, request.command(), images);
    this.request = request;
    this.target = request.target();
  }

  @Override
  public ObservedSet read() {
    return cluster.read();
  }

  @Override
  public Plan plan(ObservedSet focus) {
    return plan(upgrade());
  }

  private Plan plan(ClusterUpgrade upgrade) {
    check(upgrade);
    List<Plan.Step> steps = procedure(cluster.config()).describe(upgrade.left(), cluster.parts());
    List<StepReason> obstacles = steps.isEmpty() ? List.of() : obstacles(upgrade);
    if (!steps.isEmpty() && !upgrade.hold().hasBegun()) {
      steps.addFirst(new Plan.Step(ClusterUpgradeReason.WILL_PAUSE.with()));
    }
    if (!steps.isEmpty() || upgrade.hold().hasBegun()) {
      steps.add(new Plan.Step(ClusterUpgradeReason.WILL_RESUME.with()));
    }
    List<StepReason> state =
        cluster.parts().stream()
            .flatMap(it -> it.versions().stream())
            .min(Comparator.comparing(Compatibility::release))
            .map(it -> UpgradeReason.PRESENT_RELEASE.with(it.release(), it.features()))
            .stream()
            .toList();
    List<StepReason> unsafe =
        procedure(cluster.config()).targetWarnings(upgrade.left(), cluster.parts());
    return new Plan(
        Stream.concat(state.stream(), unsafe.stream()).toList(),
        steps,
        obstacles,
        cluster.leftOut(),
        Stream.concat(
                cluster.images().announcement(images(upgrade)).stream(),
                Stream.of(
                    steps.isEmpty()
                        ? OperationReason.NOTHING_TO_DO.with()
                        : UpgradeReason.STOPS_AT_FAILURE.with()))
            .toList());
  }

  private List<ImageCheck.Wanted> images(ClusterUpgrade upgrade) {
    return procedure(cluster.config()).images(upgrade.left(), cluster.parts());
  }

  private void check(ClusterUpgrade upgrade) {
    BlockedException.throwIfPresent(
        upgrade.refusal().or(() -> upgrade.incomplete().filter(_ -> request.target().isEmpty())));
    if (!upgrade.hold().hasBegun()) {
      new ClusterUpgradeChecks(cluster.parts()).requireHealth();
      procedure(cluster.config()).checkWay(cluster.config());
    }
  }

  /** An upgrade that has begun may itself be why the config servers do not answer. */
  private List<StepReason> obstacles(ClusterUpgrade upgrade) {
    if (upgrade.hold().hasBegun() && !cluster.config().status().healthy()) {
      return List.of();
    }
    return new ClusterUpgradeChecks(cluster.parts())
        .obstacles(
            cluster.client().unmanaged(cluster.config()),
            upgrade.left().stream().map(Lockstep.Turn::step).toList());
  }

  /** The checks of all parts, for every release on the way, come before the first change. */
  @Override
  public List<StepReason> begin(ObservedSet focus) {
    ClusterUpgrade upgrade = upgrade();
    Plan plan = plan(upgrade);
    requireNone(
        Stream.concat(
                plan.obstacles().stream(),
                plan.steps().stream().flatMap(it -> it.obstacles().stream()))
            .distinct()
            .toList());
    for (UpgradeStep step : upgrade.left().stream().map(Lockstep.Turn::step).distinct().toList()) {
      if (step instanceof UpgradeStep.ReplacePods(MongoVersion by)) {
        request.provide().accept(by, target());
      }
    }
    cluster.images().deleteLeftovers(cluster.parts());
    return plan.notes();
  }

  private void requireNone(List<StepReason> obstacles) {
    if (!obstacles.isEmpty()) {
      throw new BlockedException(
          cluster.withHoldAdvice(
              StepResult.Blocked.before(obstacles, ClusterUpgradeReason.CANT_BEGIN::with)));
    }
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet focus) {
    boolean restarts =
        upgrade().left().stream().anyMatch(it -> it.step() instanceof UpgradeStep.ReplacePods);
    return restarts ? SideEffects.ofRestarts(cluster.parts()) : List.of();
  }

  @Override
  public StepResult step(ObservedSet focus) {
    if (cluster.parts().stream()
        .anyMatch(it -> !written.getOrDefault(it.name(), it.image()).equals(it.image()))) {
      throw ClusterUpgradeClient.takenBack();
    }
    ClusterUpgrade upgrade = upgrade();
    Next<ClusterStep<UpgradeStep>> next = upgrade.next();
    ObservedSet part = cluster.concerned(next);
    return carryOut(
        next,
        part,
        cluster.patches(part),
        step -> cluster.checkImages(images(upgrade)).orElseGet(() -> apply(step, upgrade)),
        this::summary);
  }

  private StepResult apply(ClusterStep<UpgradeStep> step, ClusterUpgrade upgrade) {
    return switch (step) {
      case ClusterStep.OfHold<UpgradeStep>(var it) ->
          cluster.apply(it, () -> rollbackAnnotations(upgrade), this::release);
      case ClusterStep.OfPart<UpgradeStep>(String name, UpgradeStep.ReplacePods(var by)) -> {
        ObservedSet part = cluster.part(name);
        StepResult result = procedure(part).replacePods(by, part);
        written.put(name, target().image(by, part.image()));
        yield (result instanceof StepResult.Blocked it ? cluster.withHoldAdvice(it) : result)
            .map(part::about);
      }
      case ClusterStep.OfPart<UpgradeStep>(String _, UpgradeStep.RaiseFeatures(var to)) -> {
        requireNone(obstacles(upgrade));
        yield cluster.send(
            "setFeatureCompatibilityVersion",
            (mongods, at) -> mongods.raiseCompatibility(at, to),
            ClusterUpgradeReason.FEATURES_SET.with(to));
      }
    };
  }

  /**
   * With these annotations, a rollback can release the hold even before the first pod is replaced.
   */
  private AnnotationPatch rollbackAnnotations(ClusterUpgrade upgrade) {
    Lockstep.Turn<UpgradeStep> first = upgrade.left().getFirst();
    boolean isStart = first.part() == 0 && first.step() instanceof UpgradeStep.ReplacePods;
    return isStart ? UpgradeAnnotations.of(cluster.config()) : AnnotationPatch.NONE;
  }

  private StepResult release() {
    cluster.release(AnnotationPatch.NONE);
    return new StepResult.Done(summary());
  }

  private List<StepReason> summary() {
    MongoVersion release = target().release();
    boolean isFinished = cluster.config().versions().filter(it -> it.isAt(release)).isPresent();
    return List.of((isFinished ? UpgradeReason.FINISHED : UpgradeReason.UNFINISHED).with(release));
  }

  private ClusterUpgrade upgrade() {
    return new ClusterUpgrade(
        target().release(),
        request.finish(),
        cluster.parts().stream().map(this::forPlan).toList(),
        cluster.hold());
  }

  private ClusterUpgrade.Part forPlan(ObservedSet part) {
    return new ClusterUpgrade.Part(
        part.name(),
        part.isRouter() ? part.forPlan().with(versionsOfRouters(part)) : part.forPlan(),
        target().exactImage(part.image()).filter(it -> !it.equals(part.image())).isPresent());
  }

  /** The oldest release among the routers; empty unless all answer. */
  private Optional<Compatibility> versionsOfRouters(ObservedSet routers) {
    List<MongoVersion> releases =
        routers.podObjects().stream()
            .filter(_ -> routers.status().healthy())
            .flatMap(pod ->
                cluster
                    .client()
                    .toRouter(pod, Mongods::version)
                    .flatMap(MongoVersion::parse)
                    .stream())
            .toList();
    return cluster
        .config()
        .versions()
        .filter(_ -> !releases.isEmpty() && releases.size() == routers.pods())
        .map(it -> new Compatibility(Collections.min(releases), it.features(), it.changing()));
  }

  private UpgradeProcedure procedure(ObservedSet part) {
    return new UpgradeProcedure(
        cluster.client(part),
        new UpgradeRequest(Optional.of(target()), request.finish(), request.provide()));
  }

  /** If the user names no target, it is the release of the config servers at the first read. */
  private TargetVersion target() {
    if (target.isEmpty()) {
      new ClusterUpgradeChecks(cluster.parts()).requireHealth();
      MongoVersion release = UpgradeProcedure.versions(cluster.config()).release();
      target = Optional.of(new TargetVersion(release, release.toString(), Optional.empty()));
    }
    return target.orElseThrow();
  }

  @Override
  public List<StepReason> advice(ObservedSet focus) {
    return cluster.advice();
  }

  @Override
  public boolean abort() {
    cluster.images().close();
    return true;
  }

  @Override
  public void close() {
    cluster.close();
  }
}
