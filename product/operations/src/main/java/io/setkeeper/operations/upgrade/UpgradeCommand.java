package io.setkeeper.operations.upgrade;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.UpgradeStep;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.operations.OldManifestAdvice;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.OldRunner;
import io.setkeeper.operations.Pace;
import io.setkeeper.operations.ReplacementTime;
import io.setkeeper.operations.SetClient;
import io.setkeeper.operations.OldStuckPod;
import io.setkeeper.remote.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * What {@code setkeeper upgrade} does with one set, and what it tells.
 *
 * @param changed the set
 * @param provide provides the program of a release, where no image is pulled
 * @param patience how long to wait for a set that does not get on
 * @param out receives lines for the user
 */
public record UpgradeCommand(
    SetClient changed,
    BiConsumer<MongoVersion, UpgradeTarget> provide,
    Duration patience,
    Consumer<String> out) {

  /**
   * Upgrades the set.
   *
   * @param named where to; empty to finish an upgrade to the release that runs
   * @param finish whether to set the FCV of the last release, too
   */
  public void upgrade(Optional<UpgradeTarget> named, boolean finish, boolean dryRun)
      throws InterruptedException {
    ObservedSet now = changed.look();
    if (now.status().mongodb().standIn()) {
      throw standIn();
    }
    Compatibility versions = now.versions().orElseThrow(() -> unreadable(now));
    UpgradeTarget target =
        named.orElseGet(
            () ->
                new UpgradeTarget(
                    versions.release(), versions.release().toString(), Optional.of(now.image())));
    if (target.release().compareTo(versions.release()) < 0) {
      throw new Refusal(
          "The set runs MongoDB %s, which is newer than %s"
              .formatted(versions.release(), target.release()),
          "To return from an upgrade: " + back());
    }
    out.accept(
        "%s runs MongoDB %s, with the feature compatibility version %s"
            .formatted(changed.set().setName(), versions.release(), versions.features()));
    List<UpgradeStep> steps = Upgrader.left(versions, now, target, finish);
    if (dryRun) {
      tell(now, target, steps);
      return;
    }
    rounds().run(upgrader(target, finish));
    end(changed.look(), target);
  }

  /**
   * Returns to the former image.
   *
   * @param image the image to return to, if the StatefulSet does not name one
   */
  public void goBack(Optional<String> image, boolean dryRun) throws InterruptedException {
    OldStuckPod stuck = new OldStuckPod(changed.kube(), changed.statefulSet());
    Rollback back = new Rollback(image, changed.patches(), stuck);
    if (dryRun) {
      out.accept("Would replace the pods, one by one, by pods with " + back.image(changed.look()));
      return;
    }
    rounds().run(back);
    ObservedSet now = changed.look();
    out.accept("All members run %s again".formatted(now.image()));
    out.accept(manifest(now));
  }

  /** The refusal for a sandbox without a real mongod. */
  public static Refusal standIn() {
    return new Refusal(
        "The sandbox runs the stand-in, which has only one release",
        "Upgrade a set with a real mongod: setkeeper up --mongod 7.0");
  }

  private OldRunner rounds() {
    return new OldRunner(changed::look, Pace.of(patience), out);
  }

  private Upgrader upgrader(UpgradeTarget target, boolean finish) {
    return new Upgrader(
        target, finish, this::preconditions, provide, changed.patches(), back(), out);
  }

  private Preconditions preconditions(ObservedSet seen) {
    return new Preconditions(
        seen,
        changed.template(seen),
        changed.place().isLocal(),
        changed.oldWarnings(seen),
        Kernels.of(changed));
  }

  private Refusal unreadable(ObservedSet now) {
    return now.primary().isEmpty()
        ? Refusal.notHealthy(
            "%s has no primary that answers: %s"
                .formatted(changed.set().setName(), now.status().obstacle()),
            "An upgrade begins on a healthy set. If the mongods require a login, set"
                + " MONGODB_USERNAME and MONGODB_PASSWORD")
        : Upgrader.unreadable();
  }

  private void tell(ObservedSet now, UpgradeTarget target, List<UpgradeStep> steps) {
    PlanText text = new PlanText(now, target, ReplacementTime.time(changed.pods()));
    Preconditions preconditions = preconditions(now);
    if (steps.isEmpty()) {
      out.accept("There is nothing to do");
    }
    for (int i = 0; i < steps.size(); i++) {
      out.accept("%d. %s".formatted(i + 1, text.of(steps.get(i))));
      if (steps.get(i) instanceof UpgradeStep.ReplacePods(var by)) {
        preconditions.obstacles(by).forEach(it -> out.accept("   First: " + it));
        preconditions.warnings(by).forEach(it -> out.accept("   Note: " + it));
      }
    }
    out.accept(
        "Each step begins when the set is healthy. If a pod does not come back, the upgrade stops"
            + " there, and the other members go on");
  }

  private void end(ObservedSet now, UpgradeTarget target) {
    boolean finished = now.versions().filter(it -> it.isAt(target.release())).isPresent();
    String finish =
        now.versions()
            .filter(Compatibility::sharded)
            .map(Compatibility::raiseThroughMongos)
            .orElseGet(() -> command("--finish"));
    out.accept(
        finished
            ? "%s runs MongoDB %s with all its features"
                .formatted(changed.set().setName(), target.release())
            : "%s runs MongoDB %s, still with the features of the former release. Until you finish the upgrade (%s), you can return (%s)"
                .formatted(changed.set().setName(), target.release(), finish, back()));
    out.accept(manifest(now));
  }

  private String manifest(ObservedSet now) {
    return OldManifestAdvice.of(
        now,
        "statefulset/%s, container %s, image: %s"
            .formatted(changed.set().name(), now.container(), now.image()),
        "image %s (in Setkeeper's chart: mongod.image)".formatted(now.image()));
  }

  private String back() {
    return command("--back");
  }

  private String command(String option) {
    return changed.commands().upgrade(changed.set().name(), option);
  }
}
