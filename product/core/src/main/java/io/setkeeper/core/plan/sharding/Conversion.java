package io.setkeeper.core.plan.sharding;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The plan that turns a running replica set into the first shard of a new cluster.
 *
 * <ul>
 *   <li>The set's pods stay as they are until config servers and routers work. Most causes of a
 *       failure show before that.
 *   <li>The set gets its role, the cluster's label and the mark for direct clients in one change.
 *       So the coordinator never sees it without that mark, and adds no second shard.
 *   <li>The hold keeps the set out of the cluster until that has its users and its default write
 *       concern. They are copied only during the hold. Afterwards the cluster's users are the valid
 *       ones, and a copy would bring dropped ones back.
 *   <li>A connection Secret names the routers only when they serve the set's data.
 * </ul>
 *
 * @param done the steps whose result is there
 * @param partsLack why the config servers or the routers do not work; empty if they do
 * @param notAdded why the set is no shard; empty if it is one
 * @param usersLack why a connection Secret does not name the routers; empty if all do
 */
public record Conversion(
    Set<ConversionStep> done,
    Optional<String> partsLack,
    Optional<String> notAdded,
    Optional<String> usersLack) {

  public Conversion {
    done = Set.copyOf(done);
  }

  /**
   * The steps that are left. After the last one, none is repeated, whatever happens to its result.
   */
  public List<ConversionStep> left() {
    return done.contains(ConversionStep.MOVE_USERS)
        ? List.of()
        : Stream.of(ConversionStep.values()).filter(it -> !done.contains(it)).toList();
  }

  /** Decides what to do next. */
  public Next<ConversionStep> next(SetState set) {
    Next<ConversionStep> next = Next.of(set, left());
    Optional<StepReason> lack =
        switch (next) {
          case Next.Do<ConversionStep>(ConversionStep step) -> lackBefore(step);
          case Next.Finished<ConversionStep> _ -> usersLack.map(ShardPlanReason.AWAIT_USERS::with);
          default -> Optional.empty();
        };
    return lack.<Next<ConversionStep>>map(Next.Wait::new).orElse(next);
  }

  private Optional<StepReason> lackBefore(ConversionStep step) {
    Optional<StepReason> parts = partsLack.map(ShardPlanReason.AWAIT_PARTS::with);
    return switch (step) {
      case BEGIN, EXTEND_CERTIFICATE, CREATE_PARTS -> Optional.empty();
      case GIVE_ROLE, ADMIT -> parts;
      case MOVE_USERS -> parts.or(() -> notAdded.map(ShardPlanReason.AWAIT_ADDITION::with));
    };
  }
}
