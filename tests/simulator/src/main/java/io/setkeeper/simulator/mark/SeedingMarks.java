package io.setkeeper.simulator.mark;

import java.util.List;

/** The marks of the runs in which empty members are seeded from backups. */
public final class SeedingMarks {
  public static final String NEWCOMER = "seeding: a pod that is no member yet is seeded";
  public static final String MEMBER = "seeding: a member without a vote is seeded";
  public static final String FORMER_VOTER = "seeding: a member is seeded after its vote was taken";
  public static final String FAILOVER = "seeding: a member is seeded across an election";
  public static final String INTERRUPTED = "seeding: the container is interrupted";
  public static final String PRIMARY = "seeding: a seeded member becomes primary";
  public static final String REFUSED = initialSync("a sidecar refuses");

  private SeedingMarks() {}

  /** Returns the mark of a volume that stays empty. */
  public static String initialSync(String why) {
    return "seeding: initial sync, because " + why;
  }

  static List<String> all() {
    return List.of(
        NEWCOMER,
        MEMBER,
        FORMER_VOTER,
        FAILOVER,
        INTERRUPTED,
        PRIMARY,
        REFUSED,
        initialSync("the set has no primary"),
        initialSync("the backups are those of another replica set"),
        initialSync("the primary's oplog does not continue the backups"));
  }
}
