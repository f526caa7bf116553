package io.setkeeper.operations.storage.replace;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import java.util.List;
import java.util.function.IntPredicate;
import tools.jackson.databind.JsonNode;

/** The progress of the replacement of a member. Pure. */
public final class ReplaceProgress {
  private ReplaceProgress() {}

  /** The replacements that have begun, given the PVCs of the namespace. */
  public static List<OperationProgress> of(
      ObservedSet set, List<JsonNode> pvcs, IntPredicate ordinals) {
    return set.ordinals()
        .filter(ordinals)
        .filter(ordinal -> set.isMarked(ordinal, OperationKind.MEMBER_REPLACEMENT))
        .mapToObj(ordinal -> of(set, ordinal, pvcs))
        .toList();
  }

  private static OperationProgress of(ObservedSet set, int ordinal, List<JsonNode> pvcs) {
    String pod = set.view().name() + "-" + ordinal;
    if (set.annotation(Annotations.MOVED_MEMBER + ordinal).isPresent()) {
      StepReason move = ProgressReason.SPREAD_MOVE.with(pod);
      return OperationProgress.of(
              OperationKind.MEMBER_REPLACEMENT,
              ProgressReason.SPREAD.with(),
              List.of(move),
              0,
              true)
          .continuedBy("spread");
    }
    MemberObjects member = MemberObjects.among(set, ordinal, pvcs);
    int done =
        switch (member.stage()) {
          case NOT_BEGUN, BEGUN -> 0;
          case DELETED -> 1;
          default -> 2;
        };
    return OperationProgress.of(
            OperationKind.MEMBER_REPLACEMENT,
            ProgressReason.REPLACEMENT.with(pod),
            List.of(
                (set.isStandby() ? ProgressReason.MARK_MEMBER : ProgressReason.TAKE_VOTE).with(),
                ProgressReason.DELETE_VOLUME.with(),
                (set.isStandby() ? ProgressReason.SYNC_MEMBER : ProgressReason.SYNC_AND_VOTE)
                    .with()),
            done,
            true)
        .continuedBy(ProgressReason.REPLACE_COMMAND.with(pod));
  }
}
