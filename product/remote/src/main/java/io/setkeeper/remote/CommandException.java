package io.setkeeper.remote;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.DiagnosticCode;
import java.util.Optional;

/**
 * An error that the user can understand and correct. The command prints its message without a stack
 * trace.
 */
public final class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final boolean isAboutHealth;
  private final String what;
  private final String remedy;
  private final transient Optional<DiagnosticCode> code;

  /**
   * An error of the call or the machine.
   *
   * @param what the fault, and the thing that has it
   * @param remedy what the user can do about it
   */
  public CommandException(String what, String remedy) {
    this(false, what, remedy, Optional.empty());
  }

  /** An error with a code that the user can look up. */
  public CommandException(Diagnostic error, boolean isAboutHealth) {
    this(isAboutHealth, error.cause(), error.remedy(), Optional.of(error.code()));
  }

  private CommandException(
      boolean isAboutHealth, String what, String remedy, Optional<DiagnosticCode> code) {
    super(what + "\n  " + remedy);
    this.isAboutHealth = isAboutHealth;
    this.what = what;
    this.remedy = remedy;
    this.code = code;
  }

  /** The error for a set that did not become healthy, although nothing else went wrong. */
  public static CommandException notHealthy(String what, String remedy) {
    return new CommandException(true, what, remedy, Optional.empty());
  }

  /** The same error with a further line of advice, and perhaps another exit code. */
  public CommandException withAdvice(String advice, boolean aboutHealth) {
    return new CommandException(aboutHealth, what, remedy + "\n  " + advice, code);
  }

  public Optional<DiagnosticCode> code() {
    return code;
  }

  public String what() {
    return what;
  }

  public String remedy() {
    return remedy;
  }

  /** Whether the cause is a set that is not healthy, and not the call or the machine. */
  public boolean isAboutHealth() {
    return isAboutHealth;
  }
}
