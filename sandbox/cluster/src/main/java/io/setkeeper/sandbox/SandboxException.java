package io.setkeeper.sandbox;

/**
 * The error of a sandbox that can't start. The message names the cause and the remedy for the user.
 */
public final class SandboxException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** An error with a message for the user. */
  public SandboxException(String message) {
    super(message);
  }

  /** An error with a message for the user, and its cause. */
  public SandboxException(String message, Throwable cause) {
    super(message, cause);
  }
}
