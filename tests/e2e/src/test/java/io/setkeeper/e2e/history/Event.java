package io.setkeeper.e2e.history;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** One line of a history. Times are milliseconds since the epoch, on the clock of the machine. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "event")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Event.Write.class, name = "write"),
  @JsonSubTypes.Type(value = Event.Read.class, name = "read"),
  @JsonSubTypes.Type(value = Event.Fault.class, name = "fault"),
  @JsonSubTypes.Type(value = Event.Repair.class, name = "repair"),
  @JsonSubTypes.Type(value = Event.End.class, name = "end")
})
public sealed interface Event {
  /** The time at which it began. */
  long start();

  /** What a client knows about its write. */
  enum Outcome {
    /** The write concern was met. The write must be applied once. */
    ACKNOWLEDGED,
    /** The write failed for certain. It must not be applied. */
    FAILED,
    /** No answer decides it. The write may be applied once, or not at all. */
    UNKNOWN
  }

  /**
   * A write that appends a number to lists. With several keys, it is a transaction.
   *
   * @param member the pod that the last command went to; empty if the driver found none
   * @param reason why it was not acknowledged; empty if it was
   */
  record Write(
      long start,
      long end,
      long number,
      List<String> keys,
      Outcome outcome,
      String member,
      String reason)
      implements Event {}

  /**
   * A read of majority-committed data, from one snapshot.
   *
   * @param lists every list that was asked for; one without a document is empty
   */
  record Read(long start, long end, String member, Map<String, List<Long>> lists)
      implements Event {}

  /** Something that the test did to the set. */
  record Fault(long start, String what) implements Event {}

  /** The end of a fault. */
  record Repair(long start, String what) implements Event {}

  /** All lists, read after the clients have stopped. */
  record End(long start, Map<String, List<Long>> lists) implements Event {}

  /** Returns the event as one line of JSON. */
  default String json() {
    return JsonMapper.shared().writerFor(Event.class).writeValueAsString(this);
  }

  static Event parse(String json) {
    return JsonMapper.shared().readValue(json, Event.class);
  }
}
