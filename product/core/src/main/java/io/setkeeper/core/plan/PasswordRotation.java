package io.setkeeper.core.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The plan of a rotation of the sidecars' password.
 *
 * <p>The Secret has the next password before the user has it, so the user's password is never lost:
 *
 * <pre>
 *   Secret   a     a b   a b   b
 *   user     a     a     b     b
 * </pre>
 *
 * <p>A sidecar reads the password when it starts. From the moment that the user has another one, it
 * logs in with the members' key file, until its pod is replaced.
 */
public final class PasswordRotation {
  /**
   * The order in a sharded cluster. Each set has the user, and all get the password in one step.
   */
  public static final Lockstep<PasswordStep> ORDER =
      new Lockstep<>(List.of(PasswordStep.REPLACE_PODS::equals));

  private PasswordRotation() {}

  /**
   * The steps that are left. Those of a rotation that has begun come first.
   *
   * @param present the present password in the Secret
   * @param next the next one, if it is there
   * @param areStartedWithIt whether the pods were started with the present password
   * @param isDue whether a password is to be replaced
   */
  public static List<PasswordStep> steps(
      String present, Optional<String> next, boolean areStartedWithIt, Predicate<String> isDue) {
    List<PasswordStep> steps = new ArrayList<>();
    if (next.isPresent()) {
      steps.addAll(List.of(PasswordStep.CHANGE_USER, PasswordStep.REPLACE_PODS));
    } else if (!areStartedWithIt) {
      steps.add(PasswordStep.REPLACE_PODS);
    }
    if (isDue.test(next.orElse(present))) {
      steps.addAll(List.of(PasswordStep.values()));
    }
    return List.copyOf(steps);
  }

  /**
   * Decides what to do next. A rotation writes one new password. Otherwise, two rotations to
   * different passwords would replace each other's forever.
   *
   * @param hasStored whether this rotation has stored a password
   */
  public static Next<PasswordStep> next(SetState set, List<PasswordStep> left, boolean hasStored) {
    Next<PasswordStep> next = SecretRotation.next(set, left);
    return hasStored && next.equals(new Next.Do<>(PasswordStep.STORE_NEXT))
        ? new Next.Refuse<>(SecretRotationReason.PASSWORD_ROTATED_MEANWHILE.with())
        : next;
  }
}
