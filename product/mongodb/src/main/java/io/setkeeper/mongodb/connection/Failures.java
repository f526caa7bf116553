package io.setkeeper.mongodb.connection;

import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import com.mongodb.MongoSecurityException;
import com.mongodb.MongoServerException;
import com.mongodb.MongoSocketOpenException;
import com.mongodb.MongoSocketReadException;
import com.mongodb.MongoSocketReadTimeoutException;
import com.mongodb.MongoTimeoutException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.Mongod;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** The meaning of a failed command, for a probe and for an action. */
public final class Failures {
  private Failures() {}

  /** The state of a mongod that did not answer, or refused the command: it is unknown. */
  public static Mongod.Unknown unknown(MongoException e) {
    return new Mongod.Unknown(words(e), refusedTheConnection(e), access(e));
  }

  /**
   * The outcome of a failed command that changes something. It is stale if the server is no longer
   * the right one for the command, or is busy with another change. If no answer came, the command
   * may have succeeded.
   */
  public static Outcome outcome(MongoException e) {
    if (access(e).kind().equals(Optional.of(AccessFailure.Kind.AUTHENTICATION))) {
      return new Outcome.Refused(words(e), Outcome.Refused.Subject.CREDENTIALS);
    }
    if (!answered(e)) {
      return refusedTheConnection(e) || e instanceof MongoSecurityException
          ? new Outcome.Refused(words(e))
          : new Outcome.Unknown(words(e));
    }
    return switch (e.getCode()) {
      case ErrorCodes.MAX_TIME_EXPIRED,
          ErrorCodes.EXCEEDED_TIME_LIMIT,
          ErrorCodes.NETWORK_TIMEOUT ->
          new Outcome.Unknown(words(e));
      case ErrorCodes.ALREADY_INITIALIZED,
          ErrorCodes.CONFIGURATION_IN_PROGRESS,
          ErrorCodes.CURRENT_CONFIG_NOT_COMMITTED_YET,
          ErrorCodes.PRIMARY_STEPPED_DOWN,
          ErrorCodes.NOT_WRITABLE_PRIMARY,
          ErrorCodes.INTERRUPTED_AT_SHUTDOWN,
          ErrorCodes.INTERRUPTED_BY_STATE_CHANGE,
          ErrorCodes.SHUTDOWN_IN_PROGRESS ->
          new Outcome.Stale(words(e));
      default -> new Outcome.Refused(words(e));
    };
  }

  /**
   * The outcome of a failed reconfig. The server first installs the new config, then waits until a
   * majority has it. If it stops being primary or shuts down while it waits, the config stays
   * installed here, and a later primary may keep or replace it. Only the codes of {@link #outcome}
   * for a stale action that come before the installation say that nothing was done: where the
   * server steps down earlier, it answers 10107 (source: repl_set_commands.cpp).
   */
  public static Outcome reconfigOutcome(MongoException e) {
    return switch (answered(e) ? e.getCode() : 0) {
      case ErrorCodes.PRIMARY_STEPPED_DOWN,
          ErrorCodes.INTERRUPTED_AT_SHUTDOWN,
          ErrorCodes.INTERRUPTED_BY_STATE_CHANGE,
          ErrorCodes.SHUTDOWN_IN_PROGRESS ->
          new Outcome.Unknown(words(e));
      default -> outcome(e);
    };
  }

  /** Whether the server itself refused the command. Its code then has the reason. */
  public static boolean answered(MongoException e) {
    return e instanceof MongoServerException || e.getCode() == ErrorCodes.MAX_TIME_EXPIRED;
  }

  /** Whether the server does not know the user, or rejects the password. */
  public static boolean isAuthFailure(MongoException e) {
    return e instanceof MongoSecurityException
        && e.getCause() instanceof MongoCommandException command
        && (command.getErrorCode() == ErrorCodes.AUTHENTICATION_FAILED
            || command.getErrorCode() == ErrorCodes.USER_NOT_FOUND);
  }

  /**
   * Whether the server does nothing for a client that has not logged in (recorded: with_keyfile).
   */
  static boolean requiresAuth(MongoException e) {
    return e instanceof MongoCommandException command
        && command.getErrorCode() == ErrorCodes.UNAUTHORIZED
        && command.getErrorMessage().contains("requires authentication");
  }

  /** Whether the server was silent, instead of closing the connection or refusing something. */
  public static boolean timedOut(MongoException e) {
    return (e instanceof MongoTimeoutException && !answered(e))
        || cause(e, MongoSocketReadTimeoutException.class).isPresent()
        || cause(e, SocketTimeoutException.class).isPresent();
  }

  /** Whether no process listens at the server's address. */
  public static boolean refusedTheConnection(MongoException e) {
    return cause(e, ConnectException.class)
        .filter(refused -> String.valueOf(refused.getMessage()).contains("refused"))
        .isPresent();
  }

  /** The server's message with its code, or what went wrong on the way to the server. */
  public static String words(MongoException e) {
    Description it = describe(e);
    return it.advice.isEmpty() ? it.cause : it.cause + ": " + it.advice;
  }

  /** The same without the advice, which is about the sidecar's variables. */
  public static String withoutAdvice(MongoException e) {
    return describe(e).cause;
  }

  /** How access has failed, given the driver's exception or one that wraps it. */
  public static AccessFailure access(Throwable e) {
    return cause(e, MongoException.class).map(it -> describe(it).access).orElse(AccessFailure.NONE);
  }

  private record Description(AccessFailure access, String cause, String advice) {
    Description(String cause) {
      this(AccessFailure.NONE, cause, "");
    }
  }

  private static Description describe(MongoException e) {
    if (isShuttingDown(e)) {
      return new Description("it is shutting down");
    }
    if (e instanceof MongoSecurityException) {
      return authFailure(e);
    }
    if (requiresAuth(e)) {
      return new Description(
          AccessFailure.NO_CREDENTIALS,
          "it requires authentication (%s)".formatted(reply(e)),
          "set MONGODB_USERNAME and MONGODB_PASSWORD");
    }
    if (answered(e)) {
      return e.getCode() == ErrorCodes.UNAUTHORIZED
          ? new Description(AccessFailure.NO_ROLE, reply(e) + ": the user needs the role root", "")
          : new Description(reply(e));
    }
    return tls(e).orElseGet(() -> new Description(network(e)));
  }

  private static String network(MongoException e) {
    return switch (e) {
      case MongoSocketOpenException open -> String.valueOf(open.getMessage());
      // The driver's message lists its whole view of the server, with times.
      case MongoTimeoutException timeout -> "no answer in time";
      case Unreached unreached -> "no answer in time: " + unreached.getMessage();
      default -> e.getClass().getSimpleName() + ": " + e.getMessage();
    };
  }

  /**
   * Whether the server refuses hello because it is shutting down (recorded: quiesce). The driver
   * then counts it as no server at all. The driver's message has the whole reply, which is a
   * different one each time.
   */
  private static boolean isShuttingDown(MongoException e) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (cause instanceof MongoException met && met.getCode() == ErrorCodes.SHUTDOWN_IN_PROGRESS) {
        return true;
      }
    }
    return false;
  }

  private static Description authFailure(MongoException e) {
    return e.getCause() instanceof MongoCommandException refused
        ? new Description(
            AccessFailure.WRONG_CREDENTIALS,
            "it rejects the credentials (%s)".formatted(reply(refused)),
            "check MONGODB_USERNAME, MONGODB_PASSWORD and the user's database, MONGODB_DATABASE")
        // The driver's message names the user and hides the password.
        : new Description(
            e instanceof KeyFile.Rejected ? AccessFailure.WRONG_KEY : AccessFailure.NONE,
            "authentication failed: " + e.getMessage(),
            "");
  }

  private static Optional<Description> tls(MongoException e) {
    Optional<String> certificate =
        cause(e, CertPathValidatorException.class)
            .map(Throwable::getMessage)
            .or(() -> cause(e, CertPathBuilderException.class).map(Throwable::getMessage))
            .or(() -> cause(e, CertificateException.class).map(Throwable::getMessage));
    if (certificate.isPresent()) {
      return Optional.of(
          new Description(
              AccessFailure.WRONG_CERTIFICATE,
              "its certificate is not accepted (%s)".formatted(certificate.get()),
              "check MONGO_TLS_CA, and the names in the certificate"));
    }
    Optional<SSLException> handshake = cause(e, SSLException.class);
    if (handshake.isPresent()) {
      return Optional.of(tlsFails(handshake.get()));
    }
    return e instanceof Unreached unreached
        ? closed(unreached)
            .map(closed ->
                unreached.overTls()
                    ? tlsFails(closed)
                    : new Description(
                        AccessFailure.HANDSHAKE,
                        "it closes connections without an answer",
                        "if it requires TLS, set MONGO_SSL_ENABLED to true"))
        : Optional.empty();
  }

  private static Description tlsFails(Throwable how) {
    return new Description(
        AccessFailure.HANDSHAKE,
        "TLS failed (%s)".formatted(how.getMessage()),
        "check that it uses TLS, and whether it requires a client certificate (MONGO_TLS_CERT)");
  }

  /**
   * The error if the server simply closed the connection. It does that if it can't understand what
   * it reads, or gets no client certificate.
   */
  private static Optional<Throwable> closed(Unreached e) {
    return cause(e, MongoSocketReadException.class)
        .<Throwable>map(read -> read)
        .or(() -> cause(e, SocketException.class))
        .filter(how -> !(how instanceof ConnectException));
  }

  private static <T extends Throwable> Optional<T> cause(Throwable e, Class<T> type) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (type.isInstance(cause)) {
        return Optional.of(type.cast(cause));
      }
    }
    return Optional.empty();
  }

  private static String reply(MongoException e) {
    return e instanceof MongoCommandException command
        ? "%d %s: %s"
            .formatted(
                command.getErrorCode(), command.getErrorCodeName(), command.getErrorMessage())
        : e.getCode() + ": " + e.getMessage();
  }
}
