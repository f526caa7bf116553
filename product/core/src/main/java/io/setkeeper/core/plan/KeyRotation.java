package io.setkeeper.core.plan;

import io.setkeeper.core.state.MemberKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The plan of a rotation of the key by which the members log in to each other.
 *
 * <p>A mongod reads its key file only when it starts. So the members change it one by one, and any
 * two must have a key in common all the time, also if a pod is replaced between two steps:
 *
 * <pre>
 *   file   members
 *   a      {0:a   1:a   2:a}
 *   a b    {0:a   1:a   2:a b} → {0:a b 1:a b 2:a b}
 *   b      {0:a b 1:a b 2:b}   → {0:b   1:b   2:b}
 * </pre>
 *
 * <p>The pods carry a mark of the key file that they were started with, which shows how far a
 * rotation has come.
 */
public final class KeyRotation {
  /** The order in a sharded cluster. */
  public static final Lockstep<KeyStep> ORDER =
      new Lockstep<>(List.of(KeyStep.REPLACE_PODS::equals));

  static final String WITH_FORMER = "-and-former";

  private KeyRotation() {}

  /** The mark of pods that are started with this key file. */
  public static String mark(MemberKeys file) {
    return file.hash() + (file.keys().size() > 1 ? WITH_FORMER : "");
  }

  /**
   * The steps that are left. Those of a rotation that has begun come first.
   *
   * @param file the key file that a pod gets now
   * @param mark the mark of the pods; empty if they have none
   * @param isDue whether a key is to be replaced
   */
  public static List<KeyStep> steps(MemberKeys file, String mark, Predicate<String> isDue) {
    List<KeyStep> steps = new ArrayList<>();
    if (file.keys().size() > 1) {
      if (!mark.equals(mark(file))) {
        steps.add(KeyStep.REPLACE_PODS);
      }
      steps.add(KeyStep.REMOVE_FORMER_KEY);
      steps.add(KeyStep.REPLACE_PODS);
    } else if (mark.equals(mark(file) + WITH_FORMER)) {
      steps.add(KeyStep.REPLACE_PODS);
    }
    if (isDue.test(file.newest())) {
      steps.addAll(
          List.of(
              KeyStep.ADD_KEY,
              KeyStep.REPLACE_PODS,
              KeyStep.REMOVE_FORMER_KEY,
              KeyStep.REPLACE_PODS));
    }
    return List.copyOf(steps);
  }

  /**
   * Decides what to do next. A rotation writes one new key. Otherwise, two rotations to different
   * keys would replace each other's forever.
   *
   * @param hasAdded whether this rotation has added a key
   */
  public static Next<KeyStep> next(SetState set, List<KeyStep> left, boolean hasAdded) {
    Next<KeyStep> next = SecretRotation.next(set, left);
    return hasAdded && next.equals(new Next.Do<>(KeyStep.ADD_KEY))
        ? new Next.Refuse<>(SecretRotationReason.KEY_ROTATED_MEANWHILE.with())
        : next;
  }
}
