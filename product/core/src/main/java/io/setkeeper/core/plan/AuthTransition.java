package io.setkeeper.core.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The plan that enables or disables authentication in a running set. Pods of two templates run side
 * by side, and each mongod must accept each other mongod and each sidecar:
 *
 * <pre>
 *                mongod accepts          mongod logs in          sidecar logs in
 *   OFF          anonymous, a user       never                   never
 *   TRANSITION   anonymous, a user, key  by key, or not at all   as its user
 *   REQUIRED                a user, key  by key                  as its user
 * </pre>
 *
 * <p>Only neighbours in this table accept each other, so no mode is left out, in either direction.
 * A mongod without a key file refuses the key and an unknown user. So the user exists before the
 * first sidecar logs in. Its password is in the Secret before that, so it can't be lost.
 *
 * @param template the mode of the StatefulSet's template
 * @param pods the modes of its pods
 * @param lacksSecret whether the Secret is still to be created
 * @param lacksUser whether the primary is not known to have the sidecars' user
 */
public record AuthTransition(
    AuthMode target,
    AuthMode template,
    List<AuthMode> pods,
    boolean lacksSecret,
    boolean lacksUser) {
  /** The steps that are left from the present template. */
  public List<AuthStep> steps() {
    List<AuthStep> steps = new ArrayList<>();
    if (isRising() && lacksSecret) {
      steps.add(new AuthStep.CreateSecret());
    }
    if (isRising() && lacksUser) {
      steps.add(new AuthStep.CreateUser());
    }
    modes().forEach(mode -> steps.add(new AuthStep.ReplacePods(mode)));
    return List.copyOf(steps);
  }

  /** The modes of the templates that lead to the target. */
  public List<AuthMode> modes() {
    if (template == target) {
      return List.of();
    }
    return template.mixesWith(target) ? List.of(target) : List.of(AuthMode.TRANSITION, target);
  }

  /** Whether the target asks for more than the template does. */
  public boolean isRising() {
    return target.compareTo(template) > 0;
  }

  /**
   * Whether the pods require authentication although their template does not enable it. No step
   * leads there.
   */
  public static boolean hasLostKey(AuthMode template, List<AuthMode> pods) {
    return template == AuthMode.OFF && pods.contains(AuthMode.REQUIRED);
  }

  /**
   * Whether the target asks for less than the template, or than a pod that requires authentication.
   */
  public boolean opens() {
    return target.compareTo(template) < 0
        || (target != AuthMode.REQUIRED && pods.contains(AuthMode.REQUIRED));
  }

  /** Whether a primary may switch over to one that does not know its sessions. */
  public boolean changesSessions() {
    if (hasLostKey(template, pods)) {
      return target != AuthMode.REQUIRED; // a pod without the key can't be primary
    }
    return !template.sharesSessionsWith(target)
        || !pods.stream().allMatch(target::sharesSessionsWith);
  }

  /** Decides what to do next. */
  public Next<AuthStep> next(SetState set, List<AuthStep> left) {
    return correction(set)
        .<Next<AuthStep>>map(mode -> new Next.Do<>(new AuthStep.ReplacePods(mode)))
        .or(() -> Next.<AuthStep>replacing(set, StuckPod::isGivenUp))
        .orElseGet(() -> Next.of(set, left));
  }

  /**
   * Another template for a replacement of pods that is in progress. It adds no mixture that fails:
   *
   * <ul>
   *   <li>A step is taken back in its middle, to the mode of the pods that are left. That includes
   *       one that opens the set.
   *   <li>An outdated manifest has taken the key from a set that requires it, so the first new pod
   *       can't join. The key returns, and the set is not opened on the way.
   * </ul>
   */
  private Optional<AuthMode> correction(SetState set) {
    if (set.rollOut().isEmpty() || target == template) {
      return Optional.empty();
    }
    if (isRising()) {

      boolean isOpening = pods.contains(AuthMode.REQUIRED) && !pods.contains(AuthMode.OFF);
      return Optional.of(target)
          .filter(_ -> (hasLostKey(template, pods) || isOpening) && !lacksSecret);
    }
    return pods.stream()
        .filter(mode -> mode.compareTo(template) < 0)
        .min(Comparator.naturalOrder())
        .map(lowest -> Collections.max(List.of(lowest, target)));
  }
}
