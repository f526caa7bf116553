package io.setkeeper.core.state;

import java.util.Optional;

/** The cause of a failed command that only other credentials or other TLS settings resolve. */
public enum AccessFailure {
  /** The command has failed for another reason. */
  NONE,
  NO_CREDENTIALS,
  WRONG_CREDENTIALS,
  WRONG_KEY,
  NO_ROLE,
  WRONG_CERTIFICATE,
  /** The server has closed the connection, as it does if only one side uses TLS. */
  HANDSHAKE;

  /** The step at which a connection to a running server fails. */
  public enum Kind {
    TLS("the TLS handshake fails"),
    AUTHENTICATION("authentication fails");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    /** The failure as a clause. */
    public String text() {
      return text;
    }
  }

  /** The step that has failed; empty if neither has. */
  public Optional<Kind> kind() {
    return switch (this) {
      case WRONG_CERTIFICATE, HANDSHAKE -> Optional.of(Kind.TLS);
      case WRONG_CREDENTIALS, WRONG_KEY -> Optional.of(Kind.AUTHENTICATION);
      case NONE, NO_CREDENTIALS, NO_ROLE -> Optional.empty();
    };
  }

  /** The step at which a probe has failed; empty if the server answered, or was not reached. */
  public static Optional<Kind> kindOf(Mongod answer) {
    return answer instanceof Mongod.Unknown unknown ? unknown.access().kind() : Optional.empty();
  }

  /**
   * Whether another attempt is useless. A proxy closes connections too, and a key file is reread.
   */
  public boolean isLasting() {
    return this != NONE && this != HANDSHAKE && this != WRONG_KEY;
  }
}
