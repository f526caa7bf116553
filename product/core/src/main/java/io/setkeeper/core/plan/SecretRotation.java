package io.setkeeper.core.plan;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The decisions that the rotations of the key, the password and the certificate share. */
public final class SecretRotation {
  private SecretRotation() {}

  /**
   * Why a rotation must not start; empty if it may. It starts only on a healthy set. A rotation
   * that has begun may itself be the cause, so it continues.
   */
  public static Optional<StepReason> obstacle(SetState set, boolean hasBegun) {
    return set.obstacle().filter(_ -> !hasBegun).map(SecretRotationReason.NOT_HEALTHY::with);
  }

  /**
   * Whether a key or a password is to be replaced. The goal is the secret that the user wants.
   * Without one, it is the end of a rotation that has begun, or else any secret but the present
   * one.
   */
  public static Predicate<String> isDue(Optional<String> wanted, boolean hasBegun, String present) {
    if (wanted.isPresent()) {
      return secret -> !secret.equals(wanted.get());
    }
    return hasBegun ? _ -> false : present::equals;
  }

  /**
   * Decides what to do next. A stuck pod is deleted if it fails, and its successor gets another
   * template. That is safe at any step: the members accept each other with the former and with the
   * present content of the Secret.
   */
  public static <S> Next<S> next(SetState set, List<S> left) {
    return Next.<S>replacing(
            set, pod -> set.isHalted() ? pod.isOutdated() : pod.failing() && pod.isGivenUp())
        .orElseGet(() -> Next.of(set, left));
  }
}
