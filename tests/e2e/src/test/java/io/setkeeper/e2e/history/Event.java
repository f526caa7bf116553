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
  @JsonSubTypes.Type(value = Event.Change.class, name = "change"),
  @JsonSubTypes.Type(value = Event.NewStream.class, name = "new-stream"),
  @JsonSubTypes.Type(value = Event.StreamError.class, name = "stream-error"),
  @JsonSubTypes.Type(value = Event.Done.class, name = "operation"),
  @JsonSubTypes.Type(value = Event.Excuse.class, name = "excuse"),
  @JsonSubTypes.Type(value = Event.Rewind.class, name = "rewind"),
  @JsonSubTypes.Type(value = Event.Copy.class, name = "copy"),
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

  /** An append that the change stream has reported. */
  record Change(long start, String key, long number) implements Event {}

  /** A change stream was opened without a resume token. It reports all later writes. */
  record NewStream(long start) implements Event {}

  /** An error after which the change stream was opened again, with its resume token. */
  record StreamError(long start, String what) implements Event {}

  /** An operation that has finished, or was refused before it changed anything. */
  record Done(long start, long end, Operation operation, boolean isRefused) implements Event {}

  /** A period in which writes may stop. */
  record Excuse(long start, long end, String why) implements Event {}

  /**
   * The switch of an in-place restore. At its start, no member runs.
   *
   * @param target the time to which the data returns
   */
  record Rewind(long start, long target) implements Event {}

  /**
   * All lists as they were at some moment from {@code start} to {@code end}, such as those of a
   * restore.
   */
  record Copy(long start, long end, String what, Map<String, List<Long>> lists) implements Event {}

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
