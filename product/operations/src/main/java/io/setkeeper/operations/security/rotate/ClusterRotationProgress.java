package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.CertificateRotation;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.OperationMarks;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.engine.progress.ClusterChange;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The progress of a cluster's rotations: which parts have the mark of the config servers. A part
 * that was created after a rotation has no mark, and needs none. Pure.
 */
public final class ClusterRotationProgress {
  private ClusterRotationProgress() {}

  /** The rotations that are in progress. */
  public static List<OperationProgress> of(ClusterChange change) {
    return Stream.of(key(change), password(change), certificates(change))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<OperationProgress> key(ClusterChange change) {
    boolean hasBoth = hasBothKeys(ClusterChange.template(change.config()));
    OperationProgress progress =
        change.through(
            OperationKind.KEY_ROTATION,
            ProgressReason.KEY_ROTATION.with(),
            change.parts(),
            pod -> hasBothKeys(pod) == hasBoth);
    String command = "rotate key-file";
    return hasBoth ? Optional.of(progress.continuedBy(command)) : unfinished(progress, command);
  }

  private static boolean hasBothKeys(JsonNode pod) {
    return OperationMarks.hasFormerKey(Meta.annotation(pod, Annotations.KEY_FILE_MARK));
  }

  private static Optional<OperationProgress> password(ClusterChange change) {
    String mark =
        Meta.annotation(ClusterChange.template(change.config()), Annotations.PASSWORD_MARK);
    List<ShardedCluster.Part> sets =
        change.parts().stream()
            .filter(it ->
                it.role() != ClusterRole.ROUTER && !PasswordEntry.isNewer(it.statefulSet(), mark))
            .toList();
    return unfinished(
        change.through(
            OperationKind.PASSWORD_ROTATION,
            ProgressReason.PASSWORD_ROTATION.with(),
            sets,
            pod -> Meta.annotation(pod, Annotations.PASSWORD_MARK).equals(mark)),
        "rotate password");
  }

  /**
   * The mongods load a certificate without a new mark, so only the CAs count. The routers come
   * last.
   */
  private static Optional<OperationProgress> certificates(ClusterChange change) {
    String cas = cas(ClusterChange.template(change.config()));
    OperationProgress progress =
        change.through(
            OperationKind.CERTIFICATE_ROTATION,
            ProgressReason.CERTIFICATE_ROTATION.with(),
            change.parts(),
            pod -> cas(pod).equals(cas));
    return Optional.of(progress.noting(ProgressReason.SAME_COMMAND))
        .filter(it ->
            !cas.isEmpty()
                && !it.steps().isEmpty()
                && it.steps().getLast().state() != OperationProgress.State.DONE);
  }

  private static String cas(JsonNode pod) {
    return CertificateRotation.caOf(Meta.annotation(pod, Annotations.CERTIFICATES_MARK));
  }

  /** The last rollout gets no command: a moment later, that would begin the next rotation. */
  private static Optional<OperationProgress> unfinished(
      OperationProgress progress, String command) {
    List<OperationProgress.State> states =
        progress.steps().stream().map(OperationProgress.Step::state).toList();
    return states.contains(OperationProgress.State.LEFT)
        ? Optional.of(progress.continuedBy(command))
        : Optional.of(progress).filter(_ -> states.contains(OperationProgress.State.CURRENT));
  }
}
