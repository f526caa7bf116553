package io.setkeeper.simulator.mark;

import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.reconcile.StallRecovery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The list of the marks that a campaign of 1,000 seeds or more must reach. */
public final class ExpectedMarks {
  /** The names of the reconciler's rules, as its reasons give them. */
  private static final List<String> RULES =
      List.of(
          "annotations",
          "feature-compatibility",
          "fence-after-recovery",
          "hand-over-before-leaving",
          "horizons",
          "implicit-write-concern",
          "initiate-once",
          "lasting-names",
          "newcomers-without-vote",
          "no-takeover-after-stall",
          "no-vote-without-data",
          "one-config-at-a-time",
          "one-departure-at-a-time",
          "one-vote-at-a-time",
          "own-mongod",
          "paused",
          "primary-acts",
          "quick-failover",
          "record-first",
          "recover-by-order",
          "recover-from-stall",
          "remove-what-was-scaled-away",
          "stand-where-waiting-is-needless",
          "statefulset-known",
          "users",
          "whole",
          "wishes-of-members");

  /**
   * A sidecar asks its mongod to run for election although a member already ran since the last
   * primary was seen.
   */
  static final String ELECTION_HELD_AGAIN = "an election that was lost is held again";

  /**
   * The member still has the config from before the recovery, and a majority of that config may be
   * back.
   */
  static final String LEFT_OUT_IS_BACK = "a member that a recovery left out comes back";

  /** A member that can't join is not ready, so the rollout replaces no other pod. */
  public static final String ROLLOUT_STOPS = "a rollout stops at a member that can't join";

  /**
   * The watch on the StatefulSet is disconnected, and the StatefulSet can't be read or has changed.
   */
  static final String OLD_VIEW = "a reconfig decided on an old view is dropped";

  /** The former primary is frozen, and has closed no socket. */
  static final String QUICK_FAILOVER = "writes go on within 7 s after a primary went silent";

  /** An upgrade has replaced all pods, and the FCV follows. */
  static final String FEATURES_RAISED = "the feature compatibility version is raised";

  /** A rotation has replaced all pods, so that the key file can do without the former key. */
  public static final String FORMER_KEY_REMOVED = "the former key is removed from the key file";

  /** A rotation has replaced all pods, so that all members trust the new CA. */
  public static final String CA_CHANGED = "the members get a certificate of another CA";

  /** All members accept TLS, and the pods are replaced by those that use it. */
  public static final String TLS_USED = "the members begin to use TLS";

  /** All members have the key, and the pods are replaced by those that require authentication. */
  public static final String AUTH_REQUIRED = "the members begin to require a login";

  /** Pods of two authentication modes run, and the template returns to the former one. */
  public static final String AUTH_REVERTED = "a step of the login is taken back in its middle";

  /** A member has lost its vote, and then its volume. */
  public static final String VOLUME_RENEWED = "a member moves onto a new volume";

  /** A member whose machine is off has lost its vote and its PVC, and its pod is force-deleted. */
  public static final String DEAD_MEMBER_REPLACED = "a member on a dead node is replaced";

  /** The set has horizons, and mongod takes the reconfig that adds a member. */
  public static final String ADDED_WITH_HORIZONS = "a member is added with its horizons";

  /** A mongod lacks authentication, TLS or a name, and the set has converged. */
  public static final String HORIZONS_REFUSED = "horizons are refused";

  /** The annotation says {@code none}. */
  public static final String HORIZONS_REMOVED = "the horizons are removed";

  /** A Secret has changed, or a person has changed its user. */
  public static final String USER_UPDATED = "a user is made as its Secret declares it again";

  /** Its Secret declares another user now, and a request names it. */
  public static final String USER_DROPPED = "a former user is dropped by order";

  /** The primary's disk has stalled, and nothing else is wrong. */
  public static final String WRITES_RESUME = "writes resume while the former primary is stalled";

  /** The actions and waits of the two rules for stalls, by a part of their text. */
  private static final List<String> STALL_STEPS =
      List.of(
          "Failing over",
          "Aborting the catch-up",
          "Restarting the mongod",
          "Stepping down from a slow disk",
          "Only reporting the stall",
          "Waiting for a working majority",
          "still answers heartbeats",
          "Waiting for another member to become primary",
          "to exit",
          "without the restart probe",
          "is restarted",
          "from taking over",
          "run for election again");

  private ExpectedMarks() {}

  /** Returns the mark of a decision about a stall; empty for any other. */
  public static Optional<String> ofStall(Reason reason) {
    return reason.rule().equals(StallRecovery.RULE) || reason.rule().equals(StallRecovery.PROBATION)
        ? STALL_STEPS.stream().filter(reason.what()::contains).findFirst().map(ExpectedMarks::stall)
        : Optional.empty();
  }

  private static String stall(String step) {
    return "stall: " + step;
  }

  /** Returns the mark of a run in which a rule made a decision. */
  static String rule(String name) {
    return "rule " + name;
  }

  /** Returns all expected marks. */
  public static List<String> marks() {
    List<String> marks = new ArrayList<>();
    RULES.forEach(rule -> marks.add(rule(rule)));
    marks.addAll(
        List.of(ELECTION_HELD_AGAIN, LEFT_OUT_IS_BACK, ROLLOUT_STOPS, OLD_VIEW, QUICK_FAILOVER));
    marks.addAll(
        List.of(FEATURES_RAISED, FORMER_KEY_REMOVED, CA_CHANGED, TLS_USED, VOLUME_RENEWED));
    marks.add(DEAD_MEMBER_REPLACED);
    marks.addAll(List.of(AUTH_REQUIRED, AUTH_REVERTED));
    marks.addAll(List.of(ADDED_WITH_HORIZONS, HORIZONS_REFUSED, HORIZONS_REMOVED));
    marks.addAll(List.of(USER_UPDATED, USER_DROPPED));
    STALL_STEPS.forEach(step -> marks.add(stall(step)));
    marks.add(WRITES_RESUME);
    marks.addAll(CommandMarks.all());
    marks.addAll(ShardingMarks.all());
    marks.addAll(MigrationMarks.all());
    marks.addAll(SeedingMarks.all());
    LegacyFailure.ofDecisions().forEach(failure -> marks.add(failure.mark()));
    return marks;
  }
}
