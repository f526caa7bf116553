package io.setkeeper.core.diagnostic;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An error or a warning, with its cause and its remedy. Its {@link DiagnosticCode} creates it.
 * Decide by its code and its object, not by its text.
 *
 * @param object such as {@code pod/mongo-0}; empty if it is about all that was examined
 * @param remedy a sentence in each line; empty if there is none
 * @param file the manifest that has the object; empty if there is none
 * @param container the container whose log says more
 * @param log the lines of that log that matter most
 * @param lasting whether it stays until a person changes something
 * @param fault the evidence that only a new volume solves it
 */
@RecordBuilder
public record Diagnostic(
    DiagnosticCode code,
    Severity severity,
    String object,
    String cause,
    String remedy,
    String file,
    Optional<String> container,
    List<String> log,
    boolean lasting,
    Optional<DataFault> fault)
    implements DiagnosticBuilder.With {
  /** Whether something fails, may fail, or could not be checked. */
  public enum Severity {
    ERROR,
    WARNING,
    NOTE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Diagnostic {
    log = List.copyOf(log);
  }

  public boolean isError() {
    return severity == Severity.ERROR;
  }

  /** Whether it has one of these codes. */
  public boolean is(DiagnosticCode... codes) {
    return List.of(codes).contains(code);
  }

  public Diagnostic inContainer(String name) {
    return withContainer(Optional.of(name));
  }

  public Diagnostic untilSolved() {
    return withLasting(true);
  }

  public Diagnostic withFault(DataFault found) {
    return withFault(Optional.of(found));
  }

  /** The cause with the lines of the log below it. */
  public String causeAndLog() {
    return cause + log.stream().map("\n    "::concat).collect(Collectors.joining());
  }

  /** The whole text: cause, log and remedy. */
  public List<String> lines() {
    return (causeAndLog() + "\n  " + remedy.replace("\n", "\n  ")).lines().toList();
  }
}
