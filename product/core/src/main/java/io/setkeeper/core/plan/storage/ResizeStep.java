package io.setkeeper.core.plan.storage;

/** One change of the volumes of a running set. */
public sealed interface ResizeStep {
  /** Grows the volume of a pod. Its member keeps running. */
  record GrowVolume(int ordinal) implements ResizeStep {}

  /** Replaces the StatefulSet by one with other claim templates. The pods stay. */
  record ReplaceStatefulSet() implements ResizeStep {}

  /** Takes the vote of a member, so that no write counts on it. */
  record TakeVote(int ordinal) implements ResizeStep {}

  /** Deletes the volume of a member without a vote. The member syncs onto a new one. */
  record RenewVolume(int ordinal) implements ResizeStep {}

  /** Lets a member vote again, as soon as it is caught up. */
  record ReturnVote(int ordinal) implements ResizeStep {}
}
