package io.setkeeper.operations.upgrade;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.Rollback;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.ClusterRollback;
import io.setkeeper.core.plan.sharding.ClusterStep;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.RollOutChecks;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StepResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The procedure that carries out a {@link ClusterRollback}. All parts return to the former image of
 * the config servers. These are upgraded first, so only their note is surely of the last upgrade.
 *
 * @param named the image to return to; empty for that one
 */
record ClusterRollbackProcedure(ClusterUpgradeClient cluster, Optional<String> named)
    implements SetProcedure {
  ClusterRollbackProcedure(OperationTarget target, Optional<String> named, ImageCheck images) {
    this(
        new ClusterUpgradeClient(
            target, "upgrade --back" + named.map(" --mongodb-image "::concat).orElse(""), images),
        named);
  }

  @Override
  public ObservedSet read() {
    return cluster.read();
  }

  @Override
  public Plan plan(ObservedSet focus) {
    BlockedException.throwIfPresent(rollback().refusal());
    String image = rollback(cluster.config()).image();
    List<ObservedSet> left =
        cluster.parts().reversed().stream().filter(it -> !it.image().equals(image)).toList();
    return new Plan(
        procedure(cluster.config()).unsafeTarget(rollback(cluster.config()), left),
        List.of(),
        Stream.concat(
                new ClusterUpgradeChecks(cluster.parts())
                    .obstacleToReturn(cluster.unmanaged(), image).stream(),
                left.stream()
                    .flatMap(it -> RollOutChecks.severalAtATime(it).map(it::about).stream()))
            .toList(),
        cluster.leftOut(),
        Stream.of(
                cluster.images().announcement(images()).stream(),
                left.stream().map(it -> it.about(UpgradeReason.WILL_RETURN.with(image))),
                Stream.of(ClusterUpgradeReason.WILL_RESUME.with()))
            .flatMap(it -> it)
            .toList());
  }

  private List<ImageCheck.Wanted> images() {
    return RollbackProcedure.images(rollback(cluster.config()), cluster.parts());
  }

  @Override
  public List<StepReason> begin(ObservedSet focus) {
    Plan plan = plan(focus);
    BlockedException.throwIfAny(plan.obstacles(), it -> it);
    cluster.images().deleteLeftovers(cluster.parts());
    return plan.notes();
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet focus) {
    return SideEffects.ofRestarts(cluster.parts());
  }

  @Override
  public StepResult step(ObservedSet focus) {
    Next<ClusterStep<Rollback.Step>> next = rollback().next();
    ObservedSet part = cluster.concerned(next);
    return carryOut(
        next,
        part,
        cluster.patches(part),
        step -> checkImages(step).orElseGet(() -> apply(step)),
        this::summary);
  }

  /** The hold of an upgrade is taken over first, because that stops the upgrade. */
  private Optional<StepResult> checkImages(ClusterStep<Rollback.Step> step) {
    boolean replacesPods =
        step instanceof ClusterStep.OfPart<Rollback.Step>(String _, var it)
            && it == Rollback.Step.REPLACE_PODS;
    return replacesPods || cluster.config().annotation(Annotations.CLUSTER_HOLD).isEmpty()
        ? cluster.checkImages(images())
        : Optional.empty();
  }

  private StepResult apply(ClusterStep<Rollback.Step> step) {
    return switch (step) {
      case ClusterStep.OfPart<Rollback.Step>(String name, var it) -> {
        ObservedSet part = cluster.part(name);
        yield procedure(part).apply(it, rollback(part), part).map(part::about);
      }
      case ClusterStep.OfHold<Rollback.Step>(var it) ->
          cluster.apply(it, () -> AnnotationPatch.NONE, this::release);
    };
  }

  private StepResult release() {
    cluster.parts().stream()
        .skip(1)
        .filter(it -> UpgradeAnnotations.image(it).isPresent())
        .forEach(it -> cluster.patches(it).annotate(it, UpgradeAnnotations.FORGOTTEN));
    cluster.release(UpgradeAnnotations.FORGOTTEN);
    return new StepResult.Done(summary());
  }

  private List<StepReason> summary() {
    return List.of(UpgradeReason.RETURNED.with(cluster.config().image()));
  }

  private ClusterRollback rollback() {
    return new ClusterRollback(
        cluster.parts().stream().map(this::forPlan).toList(), cluster.hold());
  }

  private ClusterRollback.Part forPlan(ObservedSet part) {
    ObservedSet withData = part.isRouter() ? cluster.config() : part;
    return new ClusterRollback.Part(
        part.name(), part.forPlan().with(withData.versions()), rollback(part));
  }

  private Rollback rollback(ObservedSet part) {
    return procedure(part).rollback(cluster.config(), part);
  }

  private RollbackProcedure procedure(ObservedSet part) {
    return new RollbackProcedure(cluster.client(part), named);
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
