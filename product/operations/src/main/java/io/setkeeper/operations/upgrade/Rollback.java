package io.setkeeper.operations.upgrade;

import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.Upgrade;
import io.setkeeper.core.state.Annotations;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.operations.Change;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.StatefulSetPatches;
import io.setkeeper.operations.OldStuckPod;
import io.setkeeper.remote.Refusal;
import java.util.Map;
import java.util.Optional;

/**
 * The way back from an upgrade, to the image from before its last step. It is open until the FCV is
 * raised.
 *
 * <p>An order for the FCV is taken back first. The next round reads the FCV again, so a sidecar
 * that was just carrying out the order does not surprise the first pod that goes back.
 *
 * @param named the image to return to, if the StatefulSet does not name one
 */
record Rollback(Optional<String> named, StatefulSetPatches patches, OldStuckPod stuck)
    implements Change {
  @Override
  public Optional<String> proceed(ObservedSet set) {
    String image = image(set);
    if (!set.image().equals(image) && set.versions().isEmpty() && !hasFormerFeatures(set)) {
      return Optional.of("  Waiting for a primary that tells the feature compatibility version");
    }
    Optional<String> order = set.annotation(Annotations.COMPATIBILITY);
    if (order.isPresent()) {
      patches.annotate(set, Map.of(Annotations.COMPATIBILITY, Optional.empty()));
      return Optional.of(
          "Keeping the present feature compatibility version: removed the annotation %s (%s)"
              .formatted(Annotations.COMPATIBILITY, order.get()));
    }
    if (!set.image().equals(image)) {
      patches.replacePods(set, MongodImage.patch(set, image), Map.of());
      return Optional.of("Replacing the pods, one by one, by pods with " + image);
    }
    Optional<SetState.RollOut> rollOut = set.forPlan().rollOut();
    if (rollOut.isPresent()) {
      stuck.delete(set);
      return Optional.of(
          "  %d of %d pods are replaced".formatted(rollOut.get().replaced(), rollOut.get().pods()));
    }
    if (!set.status().healthy()) {
      return Optional.of("  " + set.status().obstacle());
    }
    if (FormerRelease.image(set).isPresent()) {
      patches.annotate(set, FormerRelease.FORGOTTEN);
    }
    return Optional.empty();
  }

  /**
   * The image to return to.
   *
   * @throws Refusal if there is no way back
   */
  String image(ObservedSet set) {
    String image = named.or(() -> FormerRelease.image(set)).orElseThrow(Rollback::unknown);
    check(set, image);
    return image;
  }

  /**
   * Whether the FCV is still the former one, as far as the StatefulSet tells: the pods are being
   * replaced, and nobody has ordered another FCV. A set of one or two voters has no primary to ask
   * while its first new mongod does not start.
   */
  private boolean hasFormerFeatures(ObservedSet set) {
    Optional<String> former = FormerRelease.series(set).map(MongoVersion::toString);
    Optional<String> order = set.annotation(Annotations.COMPATIBILITY);
    return set.primary().isEmpty()
        && set.forPlan().rollOut().isPresent()
        && (named.isEmpty() || named.flatMap(ImageVersion::of).equals(FormerRelease.series(set)))
        && former.isPresent()
        && (order.isEmpty() || order.equals(former));
  }

  private static Refusal unknown() {
    return new Refusal(
        "The StatefulSet does not name a former image: no upgrade with this command has begun",
        "Name the image to return to: --image IMAGE");
  }

  private void check(ObservedSet set, String image) {
    Optional<MongoVersion> former =
        named.isPresent() ? ImageVersion.of(image) : FormerRelease.series(set);
    Optional<Compatibility> now = set.versions();
    if (former.isEmpty()) {
      throw new Refusal(
          "The release of %s is not known".formatted(image),
          "Name an image whose tag has it, such as mongo:7.0: --image IMAGE");
    }
    if (now.isPresent() && !Upgrade.canGoBack(now.get(), former.get())) {
      throw new Refusal(
          "There is no way back to %s: the feature compatibility version is %s"
              .formatted(image, now.get().features()),
          "A mongod of the former release can't open this data. Restore a backup to return to it");
    }
  }

  @Override
  public String remedy(ObservedSet set) {
    return RUN_AGAIN;
  }
}
