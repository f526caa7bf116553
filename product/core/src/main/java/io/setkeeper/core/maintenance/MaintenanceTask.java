package io.setkeeper.core.maintenance;

import io.setkeeper.core.plan.StepReason;

/** Something that a maintenance run does or reports. */
public sealed interface MaintenanceTask {
  /** The StatefulSet that gets the Event. */
  String statefulSet();

  /** What is due, and why. */
  StepReason why();

  /** Writes a new certificate from the same CA into the Secret. */
  record Renew(String statefulSet, StepReason why) implements MaintenanceTask {}

  /** Deletes a pod, which keeps its volume. */
  record Restart(String statefulSet, String pod, StepReason why) implements MaintenanceTask {}

  /** Requests more storage for a PVC. */
  record Expand(String statefulSet, String pvc, StorageSize size, StepReason why)
      implements MaintenanceTask {}

  /** Takes the next step of a member's replacement. */
  record Rebuild(String statefulSet, int ordinal, StepReason why) implements MaintenanceTask {}

  /** Restores the vote of a member whose volume was not deleted yet. */
  record CancelRebuild(String statefulSet, int ordinal, StepReason why)
      implements MaintenanceTask {}

  /** Takes the next step that spreads the voters. */
  record Spread(String statefulSet, StepReason why) implements MaintenanceTask {}

  /** Changes nothing. */
  record Report(String statefulSet, Level level, StepReason why) implements MaintenanceTask {}

  /** What a report means for the run. */
  enum Level {
    INFO,
    /** The run should look again in a moment. */
    WAITING,
    /** A person should know, so it becomes an Event. */
    WARNING,
    /** The policy can't be met without a person, so the run fails. */
    FAILURE
  }
}
