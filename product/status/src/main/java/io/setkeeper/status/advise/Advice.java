package io.setkeeper.status.advise;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.status.advise.query.SlowLog;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What costs a deployment the most, and what to do about it. It has no values from users' queries,
 * but it has their names of collections, fields and applications, which a view must escape.
 *
 * @param target such as {@code statefulset/shop}
 * @param findings the most important first; empty if nothing was found
 * @param slowOperations by total time, the longest first
 * @param period the time that the logs of all readable members cover
 * @param unread what could not be read, so that a finding may be missing
 * @param notes what else limits the advice, a sentence each
 */
public record Advice(
    String target,
    List<Finding> findings,
    List<SlowOperation> slowOperations,
    SlowLog.Period period,
    List<Diagnostic> unread,
    List<String> notes) {
  public Advice {
    findings = List.copyOf(findings);
    slowOperations = List.copyOf(slowOperations);
    unread = List.copyOf(unread);
    notes = List.copyOf(notes);
  }

  /**
   * A cause of slowness, or a waste.
   *
   * @param diagnostic its cause has the evidence; its remedy introduces the commands
   * @param commands shell commands that carry out the remedy, in their order
   * @param index the index that is missing
   */
  public record Finding(Diagnostic diagnostic, List<String> commands, Optional<Index> index) {
    public Finding {
      commands = List.copyOf(commands);
    }

    public Finding(Diagnostic diagnostic, List<String> commands) {
      this(diagnostic, commands, Optional.empty());
    }
  }

  /**
   * An index to create.
   *
   * @param command the statement for mongosh
   */
  public record Index(String namespace, JsonNode key, JsonNode options, String command) {}

  /** The slow operations of one shape, on all members. The numbers are totals. */
  public record SlowOperation(
      String namespace,
      String operation,
      String shape,
      long count,
      @JsonProperty("totalMillis")
          @JsonFormat(
              shape = JsonFormat.Shape.NUMBER_INT,
              without = JsonFormat.Feature.WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS)
          Duration time,
      long docsExamined,
      long keysExamined,
      long returned,
      String plan,
      List<String> applications,
      List<String> members) {}
}
