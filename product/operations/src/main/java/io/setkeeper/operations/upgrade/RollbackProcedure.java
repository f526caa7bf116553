package io.setkeeper.operations.upgrade;

import io.setkeeper.core.plan.Rollback;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Annotations;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.operations.BlockedException;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.Plan;
import io.setkeeper.operations.Procedure;
import io.setkeeper.operations.StepResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The procedure that carries out a {@link Rollback}.
 *
 * @param named the image to return to; empty for the one that the StatefulSet names
 */
record RollbackProcedure(UpgradeClient client, Optional<String> named) implements Procedure {
  @Override
  public ObservedSet read() {
    return client.reader().get();
  }

  @Override
  public Plan plan(ObservedSet set) {
    Rollback rollback = rollback(set);
    Optional<StepReason> refusal = rollback.refusal(set.forPlan());
    if (refusal.isPresent()) {
      throw new BlockedException(refusal.get());
    }
    List<StepReason> closing = List.of(UpgradeReason.WILL_RETURN.with(rollback.image()));
    return new Plan(List.of(), List.of(), List.of(), List.of(), closing);
  }

  @Override
  public StepResult step(ObservedSet set) {
    Rollback rollback = rollback(set);
    return carryOut(
        rollback.next(set.forPlan(), rollback.left()),
        set,
        client.patches(),
        step -> apply(step, rollback, set),
        () -> summary(set));
  }

  private StepResult apply(Rollback.Step step, Rollback rollback, ObservedSet set) {
    return switch (step) {
      case WITHDRAW_ORDER -> {
        client.patches().annotate(set, Map.of(Annotations.COMPATIBILITY, Optional.empty()));
        yield new StepResult.Applied(
            UpgradeReason.ORDER_WITHDRAWN.with(
                Annotations.COMPATIBILITY, rollback.order().orElseThrow()));
      }
      case REPLACE_PODS -> {
        client.patches().replacePods(set, MongodImage.patch(set, rollback.image()), Map.of());
        yield new StepResult.Applied(UpgradeReason.REPLACING_PODS.with(rollback.image()));
      }
      case REMOVE_NOTES -> {
        // Without the notes, a further step would not know the former image.
        client.patches().annotate(set, FormerRelease.FORGOTTEN);
        yield new StepResult.Done(summary(set));
      }
    };
  }

  private static List<StepReason> summary(ObservedSet set) {
    return List.of(UpgradeReason.RETURNED.with(set.image()), MongodImage.advice(set));
  }

  private Rollback rollback(ObservedSet set) {
    String image =
        named
            .or(() -> FormerRelease.image(set))
            .orElseThrow(() -> new BlockedException(UpgradeReason.NO_FORMER_IMAGE.with()));
    Optional<MongoVersion> noted = FormerRelease.series(set);
    MongoVersion release =
        (named.isPresent() ? ImageVersion.of(image) : noted)
            .orElseThrow(
                () -> new BlockedException(UpgradeReason.IMAGE_WITHOUT_RELEASE.with(image)));
    return new Rollback(
        image,
        release,
        image.equals(set.image()),
        noted,
        set.annotation(Annotations.COMPATIBILITY),
        set.primary().isPresent());
  }

  @Override
  public void close() {
    client.closer().run();
  }
}
