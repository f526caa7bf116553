package io.setkeeper.status.history;

import io.setkeeper.core.history.LaneState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The lanes of a history as lines of characters. Pure. */
final class LaneChart {
  static final int WIDTH = 60;

  /**
   * A character shows the first of these that occurs in its time, so no short absence is hidden.
   */
  private static final List<LaneState> RANK =
      List.of(
          LaneState.UNSTABLE,
          LaneState.AWAY,
          LaneState.SYNCING,
          LaneState.UNKNOWN,
          LaneState.PRIMARY,
          LaneState.SECONDARY,
          LaneState.ARBITER);

  private LaneChart() {}

  static String line(SetHistory history, List<SetHistory.Stretch> stretches) {
    Duration whole = Duration.between(history.from(), history.to());
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < WIDTH; i++) {
      Instant from = history.from().plus(whole.multipliedBy(i).dividedBy(WIDTH));
      Instant to = history.from().plus(whole.multipliedBy(i + 1L).dividedBy(WIDTH));
      line.append(
          sign(
              stretches.stream()
                  .filter(it -> it.from().isBefore(to) && it.to().isAfter(from))
                  .map(SetHistory.Stretch::state)
                  .min(Comparator.comparingInt(RANK::indexOf))
                  .orElse(LaneState.ABSENT)));
    }
    return line.toString();
  }

  /** The meaning of the characters that the lanes have. */
  static String legend(SetHistory history) {
    return history.lanes().stream()
        .flatMap(lane -> lane.stretches().stream())
        .map(SetHistory.Stretch::state)
        .distinct()
        .sorted()
        .map(state -> sign(state) + " " + (state == LaneState.AWAY ? "unavailable" : state.label()))
        .collect(Collectors.joining("   "));
  }

  private static char sign(LaneState state) {
    return switch (state) {
      case PRIMARY -> '#';
      case SECONDARY -> '-';
      case ARBITER -> '.';
      case SYNCING -> '~';
      case AWAY -> 'x';
      case UNSTABLE -> '!';
      case UNKNOWN -> '?';
      case ABSENT -> ' ';
    };
  }
}
