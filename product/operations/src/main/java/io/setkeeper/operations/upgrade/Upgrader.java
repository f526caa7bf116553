package io.setkeeper.operations.upgrade;

import io.setkeeper.core.plan.Upgrade;
import io.setkeeper.core.plan.UpgradeStep;
import io.setkeeper.core.state.Annotations;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.PlannedChange;
import io.setkeeper.operations.StatefulSetPatches;
import io.setkeeper.operations.OldStuckPod;
import io.setkeeper.remote.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An upgrade of a set to another release of MongoDB.
 *
 * @param finish whether to set the FCV of the last release, too
 * @param preconditions what must hold before a step
 * @param provide provides the program of a release, where no image is pulled
 * @param back the command that returns to the former release
 * @param out receives notes for the user
 */
record Upgrader(
    UpgradeTarget target,
    boolean finish,
    Function<ObservedSet, Preconditions> preconditions,
    BiConsumer<MongoVersion, UpgradeTarget> provide,
    StatefulSetPatches patches,
    String back,
    Consumer<String> out)
    implements PlannedChange<UpgradeStep> {

  @Override
  public Optional<String> proceed(ObservedSet set) throws InterruptedException {
    Optional<String> stuck =
        new OldStuckPod(patches.kube(), patches.statefulSet()).replaceIfMended(set);
    return stuck.isPresent() ? stuck : PlannedChange.super.proceed(set);
  }

  @Override
  public List<UpgradeStep> left(ObservedSet set) {
    return left(set.versions().orElseThrow(Upgrader::unreadable), set, target, finish);
  }

  /** The way back gives the pods the former image, and forgets it only in the end. */
  @Override
  public int progress(ObservedSet set) {
    Optional<String> present = Optional.of(set.image());
    boolean isBack = FormerRelease.image(set).equals(present);
    // An image without a version is noted with one, and that may be the wanted image itself.
    return isBack && !target.exactImage(set.image()).equals(present) ? 0 : 1;
  }

  static Refusal unreadable() {
    return new Refusal(
        "The primary does not say which release it runs",
        "Log in with the role root: set MONGODB_USERNAME and MONGODB_PASSWORD");
  }

  /**
   * The steps that are left. A version of the same series is reached in one step.
   *
   * @throws Refusal if one of them would set the FCV of a set in a sharded cluster
   */
  static List<UpgradeStep> left(
      Compatibility now, ObservedSet set, UpgradeTarget target, boolean finish) {
    List<UpgradeStep> left = new ArrayList<>(Upgrade.steps(now, target.release(), finish));
    if (now.sharded() && left.stream().anyMatch(UpgradeStep.RaiseFeatures.class::isInstance)) {
      throw new Refusal(
          "This upgrade would set the feature compatibility version of statefulset/%s, but the set belongs to a sharded cluster, which has one version for all its sets"
              .formatted(Json.name(set.statefulSet())),
          now.isAt(now.release())
              ? "Upgrade by one major release, without --finish: config servers, shards, then mongos. Then set the version on a mongos"
              : "Set it yourself: " + now.raiseThroughMongos());
    }
    boolean isReplaced =
        target.exactImage(set.image()).filter(wanted -> !wanted.equals(set.image())).isPresent();
    if (isReplaced && now.release().equals(target.release())) {
      left.addFirst(new UpgradeStep.ReplacePods(target.release()));
    }
    return List.copyOf(left);
  }

  @Override
  public String begin(UpgradeStep step, ObservedSet set) {
    return switch (step) {
      case UpgradeStep.ReplacePods(MongoVersion by) -> replacePods(by, set);
      case UpgradeStep.RaiseFeatures(MongoVersion to) -> raiseFeatures(to, set);
    };
  }

  private String replacePods(MongoVersion by, ObservedSet set) {
    String image = target.image(by, set.image());
    if (image.equals(set.image())) {
      throw new Refusal(
          "All pods run %s, and it has MongoDB %s, not %s"
              .formatted(
                  image,
                  set.versions()
                      .map(Compatibility::release)
                      .map(MongoVersion::toString)
                      .orElse("?"),
                  by),
          "Name an image of this release: --image IMAGE");
    }
    Preconditions checked = preconditions.apply(set);
    List<String> obstacles = checked.obstacles(by);
    if (!obstacles.isEmpty()) {
      throw new Refusal(
          "The pods can't be replaced by those of MongoDB %s yet: %s"
              .formatted(by, obstacles.getFirst()),
          obstacles.size() == 1
              ? "The set stays as it is. Then run the same command again"
              : String.join("\n  ", obstacles.subList(1, obstacles.size())));
    }
    checked.warnings(by).forEach(it -> out.accept("Note: " + it));
    provide.accept(by, target);
    patches.replacePods(set, MongodImage.patch(set, image), FormerRelease.of(set));
    return "Replacing the pods, one by one, by pods with " + image;
  }

  private String raiseFeatures(MongoVersion to, ObservedSet set) {
    if (set.annotation(Annotations.COMPATIBILITY).equals(Optional.of(to.toString()))) {
      return "  " + set.status().keeper().decision();
    }
    patches.annotate(set, Map.of(Annotations.COMPATIBILITY, Optional.of(to.toString())));
    return "Setting the feature compatibility version " + to;
  }

  @Override
  public String remedy(ObservedSet set) {
    boolean isOrdered = set.annotation(Annotations.COMPATIBILITY).isPresent();
    if (set.forPlan().rollOut().isEmpty() && isOrdered) {
      return "The primary's sidecar sets it. If that sidecar is older than this command, it does not know the annotation %s: update its image"
          .formatted(Annotations.COMPATIBILITY);
    }
    return FormerRelease.image(set).isPresent() ? RUN_AGAIN + "; or return: " + back : RUN_AGAIN;
  }
}
