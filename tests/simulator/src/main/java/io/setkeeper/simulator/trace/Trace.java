package io.setkeeper.simulator.trace;

import java.util.ArrayList;
import java.util.List;

/**
 * The trace of a run: a list of events to be printed or drawn. Recording costs time, so a run that
 * only looks for violations uses a silent trace.
 */
public final class Trace {
  /** The kind of an event. */
  public enum Kind {
    /** A fault begins or ends. */
    FAULT,
    /** A user changed the StatefulSet, or deleted the state ConfigMap. */
    ORDER,
    /** A pod was created, has changed, or has terminated. */
    POD,
    /** A member changed its state. The text is MongoDB's name of the new state. */
    STATE,
    /** A member runs for election, wins, loses or steps down. */
    ELECTION,
    /** A primary wrote a config, or a config was forced. */
    CONFIG,
    /** A member installed a config. */
    INSTALLED,
    /** A sidecar made a decision. The text says what and why. */
    DECISION,
    /** The outcome of a sidecar's action. */
    OUTCOME,
    /** A message was lost. */
    LOST,
    /** A member synced its data, or rolled writes back. */
    WRITE,
    /** An invariant was violated. */
    VIOLATION
  }

  /**
   * An event.
   *
   * @param at the virtual time in milliseconds since the start of the run
   * @param lane where it happened: {@code mongod/mongo-0}, {@code sidecar/mongo-0}, {@code
   *     pod/mongo-0}, {@code api}, {@code network} or {@code cluster}
   */
  public record Event(long at, String lane, Kind kind, String text) {}

  private final boolean silent;
  private final List<Event> events = new ArrayList<>();

  private Trace(boolean silent) {
    this.silent = silent;
  }

  /** Returns a trace that keeps every event. */
  public static Trace recording() {
    return new Trace(false);
  }

  /** Returns a trace that drops every event. */
  public static Trace silent() {
    return new Trace(true);
  }

  /** Returns whether events are kept. If not, there is no need to build their texts. */
  public boolean isRecording() {
    return !silent;
  }

  public void add(long at, String lane, Kind kind, String text) {
    if (!silent) {
      events.add(new Event(at, lane, kind, text));
    }
  }

  public List<Event> events() {
    return List.copyOf(events);
  }
}
