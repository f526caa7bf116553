package io.setkeeper.remote;

/**
 * An error that the user can understand and correct. The command prints its message without a stack
 * trace.
 */
public final class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final boolean isAboutHealth;
  private final String what;
  private final String remedy;

  /**
   * An error of the call or the machine.
   *
   * @param what the fault, and the thing that has it
   * @param remedy what the user can do about it
   */
  public CommandException(String what, String remedy) {
    this(false, what, remedy);
  }

  private CommandException(boolean isAboutHealth, String what, String remedy) {
    super(what + "\n  " + remedy);
    this.isAboutHealth = isAboutHealth;
    this.what = what;
    this.remedy = remedy;
  }

  /** The error for a set that did not become healthy, although nothing else went wrong. */
  public static CommandException notHealthy(String what, String remedy) {
    return new CommandException(true, what, remedy);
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
