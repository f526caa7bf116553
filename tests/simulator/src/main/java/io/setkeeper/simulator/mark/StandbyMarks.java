package io.setkeeper.simulator.mark;

import java.util.List;

/** The marks that the runs with two sites must reach. */
public final class StandbyMarks {
  public static final String SWITCHED = "a switch exchanges the roles";
  public static final String REVERSED = "a switch is reversed in its middle";
  public static final String STANDBY_SHRINKS = "the standby is scaled down";
  public static final String REMOVED = "the active site removes the standby";
  public static final String LEFT = "the standby removes itself";
  public static final String PROMOTED = "a site is promoted";
  public static final String PROMOTED_AGAIN = "a second promotion follows";
  public static final String PROMOTED_IN_SWITCH = "a site is promoted in the middle of a switch";
  public static final String PROMOTION_REFUSED = "a promotion is refused: the other site answers";
  public static final String TERM_RAISED_AGAIN = "a promoted member has lost its term in a restart";
  public static final String OLD_SITE_ELECTS = "the old site elects a primary after a promotion";
  public static final String OLD_SITE_WRITES = "the old site takes writes after a promotion";
  public static final String REJOINED = "a fenced site is emptied, and joins again";

  private StandbyMarks() {}

  public static List<String> all() {
    return List.of(
        SWITCHED,
        REVERSED,
        STANDBY_SHRINKS,
        REMOVED,
        LEFT,
        PROMOTED,
        PROMOTED_AGAIN,
        PROMOTED_IN_SWITCH,
        PROMOTION_REFUSED,
        TERM_RAISED_AGAIN,
        OLD_SITE_ELECTS,
        OLD_SITE_WRITES,
        REJOINED);
  }
}
