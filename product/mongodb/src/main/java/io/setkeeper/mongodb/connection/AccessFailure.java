package io.setkeeper.mongodb.connection;

import io.setkeeper.core.state.Mongod;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The causes of a failed command that only other credentials or other TLS settings resolve. Pure.
 */
public final class AccessFailure {
  static final String NO_CREDENTIALS = "it requires authentication";
  static final String WRONG_CREDENTIALS = "it rejects the credentials";
  static final String NO_ROLE = "the user needs the role root";
  static final String WRONG_CERTIFICATE = "its certificate is not accepted";

  static final String TLS_FAILED = "TLS failed";
  static final String NO_TLS = "it closes connections without an answer";
  static final String WRONG_KEY = "it does not accept the key";
  static final String WRONG_USER_AND_KEY = "it accepts neither the sidecar's user nor the key";
  public static final String KEY_INSTEAD = "the key file is used instead";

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

  private AccessFailure() {}

  /**
   * The step that has failed, given the reason for a failed command; empty for any other reason.
   */
  public static Optional<Kind> kindOf(String why) {
    if (Stream.of(WRONG_CERTIFICATE, TLS_FAILED, NO_TLS).anyMatch(why::contains)) {
      return Optional.of(Kind.TLS);
    }
    return Optional.of(Kind.AUTHENTICATION)
        .filter(
            _ ->
                Stream.of(WRONG_CREDENTIALS, WRONG_KEY, WRONG_USER_AND_KEY, KEY_INSTEAD)
                    .anyMatch(why::contains));
  }

  /** The step at which a probe has failed; empty if the server answered, or was not reached. */
  public static Optional<Kind> kindOf(Mongod answer) {
    return answer instanceof Mongod.Unknown unknown ? kindOf(unknown.why()) : Optional.empty();
  }

  /** Whether this is why the state of a mongod is unknown. */
  public static boolean isIn(String why) {
    return Stream.of(NO_CREDENTIALS, WRONG_CREDENTIALS, NO_ROLE, WRONG_CERTIFICATE)
        .anyMatch(why::contains);
  }
}
