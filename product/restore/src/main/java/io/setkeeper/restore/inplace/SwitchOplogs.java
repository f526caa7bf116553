package io.setkeeper.restore.inplace;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The progress of restarting the restored oplogs at the time of the first switch, so that the old
 * set's resume tokens fail. It is stored as JSON, with the names of these components and constants.
 * Pure.
 *
 * <p>Why no token resumes: the time is chosen when no pod of the old set is left, and the fence
 * lets none start. If the switch is reversed before all oplogs are restarted, the old set issues
 * more tokens, so the next switch chooses a later time.
 *
 * <p>The oplogs of members that have run end at different entries, and can't be restarted.
 *
 * @param sets the restored StatefulSets; none unless the staging pods have prepared all oplogs
 * @param images those of their init containers that differ from the members', by name
 * @param second a time that no restored oplog exceeds; while {@code RUNNING}, their new start
 */
record SwitchOplogs(List<String> sets, Map<String, String> images, long second, Progress progress) {
  static final SwitchOplogs NONE = new SwitchOplogs(List.of(), Map.of(), 0, Progress.OMITTED);

  /** For the rounding to seconds, and for nodes whose clocks are ahead of the API server's. */
  private static final long MARGIN_SECONDS = 2;

  /** How far the oplogs are restarted. */
  enum Progress {
    DUE,
    RUNNING,
    /** Some members may have a new oplog, so the data must not start before all get another. */
    INTERRUPTED,
    DONE,
    /** The present or last switch does not restart them. */
    OMITTED
  }

  /** The state after staging. */
  static SwitchOplogs staged(List<String> sets, Map<String, String> images, long second) {
    return new SwitchOplogs(sets, images, second, sets.isEmpty() ? Progress.OMITTED : Progress.DUE);
  }

  /** Whether the pods need a time. */
  boolean isWaiting() {
    return progress == Progress.DUE || progress == Progress.INTERRUPTED;
  }

  /** Whether only some of the members may have a new oplog. */
  boolean isPartial() {
    return progress == Progress.RUNNING || progress == Progress.INTERRUPTED;
  }

  SwitchOplogs runningAt(Instant now) {
    long start = Math.max(second, now.getEpochSecond()) + MARGIN_SECONDS;
    return new SwitchOplogs(sets, images, start, Progress.RUNNING);
  }

  /** The state at the beginning of a switch to the previous data. */
  SwitchOplogs reversed() {
    return switch (progress) {
      case RUNNING -> in(Progress.INTERRUPTED);
      case DONE -> in(Progress.OMITTED);
      case DUE, INTERRUPTED, OMITTED -> this;
    };
  }

  SwitchOplogs in(Progress next) {
    return new SwitchOplogs(sets, images, second, next);
  }
}
