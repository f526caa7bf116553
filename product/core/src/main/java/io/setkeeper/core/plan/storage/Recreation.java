package io.setkeeper.core.plan.storage;

/**
 * The replacement of a StatefulSet by one that differs in a field that Kubernetes lets nobody
 * change. The old one is deleted without its pods, and the new one takes them over.
 *
 * <p>In between there is no StatefulSet. So the complete new one is saved before the deletion. The
 * next call finds it there, and creates the StatefulSet from it. It is forgotten only when the new
 * StatefulSet exists.
 *
 * <p>Why the volumes stay: with {@code persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}
 * the StatefulSet owns the PVCs. An orphaning deletion takes this owner from them, but a controller
 * that sees the deletion too late could add it again. Kubernetes would then delete the PVCs,
 * because their owner is gone. So the policy is changed first, and the deletion waits until no PVC
 * has this owner.
 */
public final class Recreation {
  private Recreation() {}

  /** What is saved of the new StatefulSet. */
  public enum Saved {
    /** Nothing. */
    NOTHING,
    /** Another one than would be saved now. */
    OUTDATED,
    /** The complete new one. */
    CURRENT
  }

  /**
   * What there is now.
   *
   * @param exists whether there is a StatefulSet
   * @param ends whether it is being deleted
   * @param fits whether it is as wanted
   * @param ownsPvcs whether its deletion could delete PVCs
   */
  public record State(boolean exists, boolean ends, boolean fits, boolean ownsPvcs, Saved saved) {}

  /** What to do next. */
  public enum Step {
    /** Save the new StatefulSet. */
    SAVE,
    /** Change the retention policy, and wait until no PVC is owned. */
    RELEASE_PVCS,
    /** Delete the old StatefulSet without its pods. */
    DELETE,
    /** Wait until the old one is gone. */
    AWAIT_END,
    /** Create the new one. */
    CREATE,
    /** Delete what was saved. */
    FORGET,
    /** Nothing: the StatefulSet is as wanted. */
    DONE,
    /** Nothing can be done: somebody else has deleted the StatefulSet. */
    LOST
  }

  /** The next step. */
  public static Step next(State now) {
    if (!now.exists()) {
      return now.saved() == Saved.NOTHING ? Step.LOST : Step.CREATE;
    }
    if (now.ends()) {
      return Step.AWAIT_END;
    }
    if (now.fits()) {
      return now.saved() == Saved.NOTHING ? Step.DONE : Step.FORGET;
    }
    if (now.saved() != Saved.CURRENT) {
      return Step.SAVE;
    }
    return now.ownsPvcs() ? Step.RELEASE_PVCS : Step.DELETE;
  }

  /**
   * The next step that finishes what an interrupted call has left behind. It begins no replacement,
   * so it needs none of the checks that come before one.
   */
  public static Step finishing(State now) {
    Step next = next(now);
    return switch (next) {
      case SAVE, RELEASE_PVCS, DELETE -> Step.DONE;
      case AWAIT_END, CREATE, FORGET, DONE, LOST -> next;
    };
  }
}
