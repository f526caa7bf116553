package io.setkeeper.core.plan;

import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The plan of the way back from an {@link Upgrade}, to the image from before its last step. It is
 * open until the featureCompatibilityVersion (FCV) is raised.
 *
 * <p>A request for the FCV is withdrawn first. The next step reads the FCV again, so a sidecar that
 * was just carrying out the request does not surprise the first pod that goes back.
 *
 * <p>Unlike other plans, it does not wait for a healthy set before it changes the template, and it
 * does not halt at a failing pod. That pod is usually the reason for going back.
 *
 * @param image the image to return to
 * @param release the release of that image
 * @param isInTemplate whether the pod template has that image
 * @param noted the former release that the upgrade has noted on the StatefulSet
 * @param order the annotation that asks the sidecar for an FCV; empty if there is none
 * @param hasPrimary whether a primary answers, with or without its versions
 */
public record Rollback(
    String image,
    MongoVersion release,
    boolean isInTemplate,
    Optional<MongoVersion> noted,
    Optional<String> order,
    boolean hasPrimary) {

  /** One change of the StatefulSet, in the order in which they are made. */
  public enum Step {
    WITHDRAW_ORDER,
    REPLACE_PODS,
    REMOVE_NOTES
  }

  /** The steps that are left. */
  public List<Step> left() {
    List<Step> left = new ArrayList<>();
    order.ifPresent(_ -> left.add(Step.WITHDRAW_ORDER));
    if (!isInTemplate) {
      left.add(Step.REPLACE_PODS);
    }
    noted.ifPresent(_ -> left.add(Step.REMOVE_NOTES));
    return List.copyOf(left);
  }

  /** Why members of the former release can't open the data; empty if they can, or nobody knows. */
  public Optional<StepReason> refusal(SetState set) {
    return set.versions()
        .filter(now -> !isOpenTo(now))
        .map(now -> UpgradePlanReason.NO_WAY_BACK.with(image, now.features()));
  }

  /**
   * The waits for the delayed members that still have an FCV which a person has lowered since. One
   * that does not answer may be the reason for going back.
   */
  public List<StepReason> delays(SetState set) {
    return set.delayed().stream()
        .filter(member -> member.versions().filter(it -> !isOpenTo(it)).isPresent())
        .map(member -> member.awaitedBy(release))
        .toList();
  }

  private boolean isOpenTo(Compatibility data) {
    return !data.changing() && release.opens(data.features());
  }

  /** Decides what to do next. */
  public Next<Step> next(SetState set, List<Step> left) {
    Optional<StepReason> refusal = refusal(set);
    if (refusal.isPresent()) {
      return new Next.Refuse<>(refusal.get());
    }
    if (!isInTemplate && set.versions().isEmpty() && !hasFormerFeatures(set)) {
      return new Next.Wait<>(UpgradePlanReason.FEATURES_UNKNOWN.with());
    }
    if (left.indexOf(Step.REPLACE_PODS) == 0 && !delays(set).isEmpty()) {
      return new Next.Wait<>(delays(set).getFirst());
    }
    if (!left.isEmpty() && left.getFirst() != Step.REMOVE_NOTES) {
      return new Next.Do<>(left.getFirst());
    }
    return Next.<Step>replacing(set, StuckPod::isOutdated)
        .or(() -> set.rollOut().map(Rollback::waitFor))
        .orElseGet(() -> Next.of(set, left));
  }

  private static Next<Step> waitFor(SetState.RollOut rollOut) {
    return new Next.Wait<>(RollOutReason.PODS_REPLACED.with(rollOut.replaced(), rollOut.pods()));
  }

  /**
   * Whether the FCV is still the former one, as far as the StatefulSet shows: the pods are being
   * replaced, and nobody has ordered another FCV. A set of one or two voters has no primary to ask
   * while its first new mongod does not start.
   */
  private boolean hasFormerFeatures(SetState set) {
    return !hasPrimary
        && set.rollOut().isPresent()
        && noted.equals(Optional.of(release))
        && order.map(release.toString()::equals).orElse(true);
  }
}
