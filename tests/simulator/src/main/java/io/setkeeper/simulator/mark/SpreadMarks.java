package io.setkeeper.simulator.mark;

import io.setkeeper.core.plan.spread.Move.Way;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The marks that the runs with shared nodes must reach. */
public final class SpreadMarks {
  public static final String ZONE_LEFT = "a vote leaves a crowded zone";
  public static final String RULED_OUT = "a move is ruled out: no node has room";
  public static final String GIVEN_UP = "spreading ends without a move: all are ruled out";
  public static final String UNBLOCKED = "blockers are deleted for a pod that has no other node";

  private SpreadMarks() {}

  public static String moved(Way way) {
    return "the move of a %s ends".formatted(way.name().toLowerCase(Locale.ROOT));
  }

  public static String cancelled(Way way) {
    return "the move of a %s is cancelled".formatted(way.name().toLowerCase(Locale.ROOT));
  }

  public static List<String> all() {
    List<String> marks = new ArrayList<>(List.of(ZONE_LEFT, RULED_OUT, GIVEN_UP, UNBLOCKED));
    for (Way way : Way.values()) {
      marks.addAll(List.of(moved(way), cancelled(way)));
    }
    return marks;
  }
}
