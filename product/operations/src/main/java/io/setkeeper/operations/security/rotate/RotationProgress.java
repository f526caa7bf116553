package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.OperationMarks;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.TemplateChange;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import java.util.ArrayList;
import java.util.List;

/**
 * The progress of a rotation, by the marks on the pods. Its last rollout needs no command, and gets
 * none: a moment later, that would begin the next rotation. Pure.
 */
public final class RotationProgress {
  private RotationProgress() {}

  /** The rotations that are in progress. */
  public static List<OperationProgress> of(TemplateChange change) {
    List<OperationProgress> all = new ArrayList<>();
    StepReason pods = ProgressReason.REPLACE_PODS.with();
    List<StepReason> keySteps =
        List.of(ProgressReason.ADD_KEY.with(), pods, ProgressReason.REMOVE_KEY.with(), pods);
    if (OperationMarks.hasFormerKey(change.annotation(Annotations.KEY_FILE_MARK))) {
      all.add(
          OperationProgress.of(
                  OperationKind.KEY_ROTATION,
                  ProgressReason.KEY_ROTATION.with(),
                  keySteps,
                  change.isRollingOut() ? 1 : 2,
                  change.isRollingOut())
              .continuedBy("rotate key-file"));
    } else if (change.changes(Annotations.KEY_FILE_MARK)) {
      all.add(
          OperationProgress.of(
              OperationKind.KEY_ROTATION, ProgressReason.KEY_ROTATION.with(), keySteps, 3, true));
    }
    if (change.changes(Annotations.PASSWORD_MARK)) {
      all.add(
          OperationProgress.of(
              OperationKind.PASSWORD_ROTATION,
              ProgressReason.PASSWORD_ROTATION.with(),
              List.of(ProgressReason.CHANGE_PASSWORD.with(), pods),
              1,
              true));
    }
    if (change.changes(Annotations.CERTIFICATES_MARK)) {
      all.add(
          OperationProgress.of(
                  OperationKind.CERTIFICATE_ROTATION,
                  ProgressReason.CERTIFICATE_ROTATION.with(),
                  List.of(ProgressReason.WRITE_FILES.with(), pods),
                  1,
                  true)
              .noting(ProgressReason.SAME_COMMAND));
    }
    return all;
  }
}
