package io.setkeeper.operations.upgrade;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.TemplateChange;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.remote.ShellWord;
import java.util.List;
import java.util.Optional;

/** The progress of an upgrade, or of its rollback. Pure. */
public final class UpgradeProgress {
  private static final List<StepReason> STEPS =
      List.of(ProgressReason.REPLACE_PODS.with(), ProgressReason.RAISE_FEATURES.with());

  private UpgradeProgress() {}

  /** Empty if the pods have their image, and the FCV has followed it. */
  public static Optional<OperationProgress> of(TemplateChange change) {
    ObservedSet set = change.set();
    boolean replacesPods = change.former(UpgradeProgress::nameAndTag).isPresent();
    StepReason pods = ProgressReason.REPLACE_PODS.with();
    if (replacesPods && UpgradeAnnotations.image(set).equals(Optional.of(set.image()))) {
      return Optional.of(
          OperationProgress.of(
                  OperationKind.ROLLBACK,
                  ProgressReason.ROLLBACK.with(set.image()),
                  List.of(pods, ProgressReason.REMOVE_NOTES.with()),
                  0,
                  true)
              .continuedBy("upgrade", "--back"));
    }
    StepReason what = ProgressReason.UPGRADE.with(set.image());
    if (replacesPods) {
      Optional<MongoVersion> release = change.present(MongodSpec::version).flatMap(it -> it);
      boolean keepsFeatures =
          release.flatMap(to -> set.versions().filter(it -> it.isAt(to))).isPresent();
      // An image that was changed in the manifests has left no annotation.
      String back =
          UpgradeAnnotations.image(set).isPresent()
              ? ""
              : " --mongodb-image "
                  + ShellWord.of(change.former(it -> it.container().image()).orElseThrow());
      OperationProgress progress =
          OperationProgress.of(
              OperationKind.UPGRADE, what, keepsFeatures ? List.of(pods) : STEPS, 0, true);
      return Optional.of(
          release
              .map(to ->
                  progress
                      .continuedBy("upgrade", "--to", to.toString(), "--mongodb-image", set.image())
                      .noting(ProgressReason.OR_BACK, ProgressReason.FURTHER_RELEASE.with(), back))
              .orElseGet(() ->
                  progress.noting(
                      ProgressReason.OR_BACK, ProgressReason.SAME_COMMAND.with(), back)));
    }
    return set.versions()
        .flatMap(it -> beforeFinish(set.image(), it, !it.sharded()))
        .map(it ->
            set.isStandby() ? it.withoutCommand().noting(ProgressReason.FINISH_ON_ACTIVE) : it);
  }

  /** The upgrade whose FCV is left to raise. A shard alone can't finish it. */
  static Optional<OperationProgress> beforeFinish(
      String image, Compatibility versions, boolean canFinish) {
    StepReason what = ProgressReason.UPGRADE.with(image);
    OperationProgress progress =
        OperationProgress.of(OperationKind.UPGRADE, what, STEPS, 1, versions.changing()).settled();
    return Optional.of(
            canFinish
                ? progress.continuedBy("upgrade", "--finish").noting(ProgressReason.NO_WAY_BACK)
                : progress.noting(ProgressReason.THROUGH_MONGOS))
        .filter(_ -> !versions.isAt(versions.release()));
  }

  /** An admission webhook may give a pod's image another registry, or a digest. */
  private static String nameAndTag(MongodSpec mongod) {
    return nameAndTag(mongod.container().image());
  }

  static String nameAndTag(String image) {
    return image.replaceAll("^.*/|@.*$", "");
  }
}
