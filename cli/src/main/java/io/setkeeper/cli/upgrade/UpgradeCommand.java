package io.setkeeper.cli.upgrade;

import io.setkeeper.cli.base.Refusal;
import io.setkeeper.cli.change.ChangedSet;
import io.setkeeper.cli.change.ManifestAdvice;
import io.setkeeper.cli.change.Pace;
import io.setkeeper.cli.change.Replacement;
import io.setkeeper.cli.change.Rounds;
import io.setkeeper.cli.change.RunningSet;
import io.setkeeper.cli.change.StuckPod;
import io.setkeeper.cli.cluster.Place;
import io.setkeeper.core.plan.UpgradeStep;
import io.setkeeper.core.state.Compatibility;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What {@code setkeeper upgrade} does with one set, and what it tells.
 *
 * @param changed the set
 * @param mongod the program for the target in a sandbox; empty to download it
 * @param patience how long to wait for a set that does not get on
 * @param out receives lines for the user
 */
public record UpgradeCommand(
    ChangedSet changed, Optional<String> mongod, Duration patience, Consumer<String> out) {

  /**
   * Upgrades the set.
   *
   * @param named where to; empty to finish an upgrade to the release that runs
   * @param finish whether to set the FCV of the last release, too
   */
  public void upgrade(Optional<Target> named, boolean finish, boolean dryRun)
      throws InterruptedException {
    RunningSet now = changed.look();
    if (now.status().mongodb().standIn()) {
      throw SandboxPrograms.standIn();
    }
    Compatibility versions = now.versions().orElseThrow(() -> unreadable(now));
    Target target =
        named.orElseGet(
            () ->
                new Target(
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
    StuckPod stuck = new StuckPod(changed.kube(), changed.statefulSet());
    WayBack back = new WayBack(image, changed.patches(), stuck);
    if (dryRun) {
      out.accept("Would replace the pods, one by one, by pods with " + back.image(changed.look()));
      return;
    }
    rounds().run(back);
    RunningSet now = changed.look();
    out.accept("All members run %s again".formatted(now.image()));
    out.accept(manifest(now));
  }

  private Rounds rounds() {
    return new Rounds(changed::look, Pace.of(patience), out);
  }

  private Upgrader upgrader(Target target, boolean finish) {
    return new Upgrader(
        target,
        finish,
        this::preconditions,
        (release, to) -> programs().ifPresent(it -> it.provide(release, to)),
        changed.patches(),
        back(),
        out);
  }

  private Optional<SandboxPrograms> programs() {
    return changed.place() instanceof Place.Sandbox(var state)
        ? Optional.of(new SandboxPrograms(state, mongod, out))
        : Optional.empty();
  }

  private Preconditions preconditions(RunningSet seen) {
    return new Preconditions(
        seen,
        changed.template(seen),
        changed.place() instanceof Place.Sandbox,
        changed.warnings(seen),
        Kernels.of(changed));
  }

  private Refusal unreadable(RunningSet now) {
    return now.primary().isEmpty()
        ? Refusal.notHealthy(
            "%s has no primary that answers: %s"
                .formatted(changed.set().setName(), now.status().obstacle()),
            "An upgrade begins on a healthy set. If the mongods require a login, set"
                + " MONGODB_USERNAME and MONGODB_PASSWORD")
        : Upgrader.unreadable();
  }

  private void tell(RunningSet now, Target target, List<UpgradeStep> steps) {
    PlanText text = new PlanText(now, target, Replacement.time(changed.pods()));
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

  private void end(RunningSet now, Target target) {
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

  private String manifest(RunningSet now) {
    return ManifestAdvice.of(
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
