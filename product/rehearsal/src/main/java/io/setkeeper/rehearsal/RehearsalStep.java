package io.setkeeper.rehearsal;

import java.util.Locale;

/**
 * The steps of a rehearsal, in their order. The expansion is the last test, because one that hangs
 * would block an upgrade.
 */
enum RehearsalStep {
  RESTORE("Restore", "Restore the backup from the repository, with new keys and passwords"),
  RECOVERY_TIME("Recovery time", "Compare the time of the restore with the target"),
  CREDENTIALS("Credentials", "Make sure that no password of the original works"),
  SCRUB("Scrub", "Run your script on one member, and copy the result to new volumes"),
  TESTS_BEFORE("Your tests, before", "Run your tests"),
  SPREADING("Spreading", "Check that the members are spread over nodes and zones"),
  NETWORK_POLICY("NetworkPolicy", "Connect from a pod that the NetworkPolicy should reject"),
  POD_DELETION("Pod deletion", "Delete the primary's pod, under writes"),
  CRASH("Crash", "Kill the primary's mongod, under writes"),
  UPGRADE("Upgrade", "Upgrade MongoDB and raise the feature compatibility version, under writes"),
  TESTS_AFTER("Your tests, after", "Run your tests again"),
  VOLUME_EXPANSION("Volume expansion", "Expand the volumes, under writes"),
  OPENING("Opening", "Open the copy to applications, and write its manifests"),
  REMOVAL("Removal", "Remove the copy");

  private final String title;
  private final String action;

  RehearsalStep(String title, String action) {
    this.title = title;
    this.action = action;
  }

  String title() {
    return title;
  }

  /** What it does, for the plan and the progress. */
  String action() {
    return action;
  }

  /** The name in JSON. Scripts rely on it, and it is stored. */
  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Whether nothing may use the copy unless this step has passed. */
  boolean isEssential() {
    return this == RESTORE || this == CREDENTIALS || this == SCRUB;
  }
}
