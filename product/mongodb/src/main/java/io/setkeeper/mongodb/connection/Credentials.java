package io.setkeeper.mongodb.connection;

import com.mongodb.MongoCredential;
import io.setkeeper.core.state.Sha256;
import java.util.List;
import java.util.Optional;

/**
 * The credentials of a MongoDB user.
 *
 * @param password never printed; empty for MONGODB-X509
 * @param authSource the database that the user is in, admin by default
 * @param mechanism one of {@link #MECHANISMS}; if empty, SCRAM-SHA-256 or SCRAM-SHA-1, whichever
 *     the server has for the user
 */
public record Credentials(
    String user, String password, String authSource, Optional<String> mechanism) {

  /** The database of a user if no other one is given. */
  public static final String DEFAULT_SOURCE = "admin";

  private static final String SCRAM_1 = "SCRAM-SHA-1";
  private static final String SCRAM_256 = "SCRAM-SHA-256";
  private static final String X509 = "MONGODB-X509";
  private static final String PLAIN = "PLAIN";

  /** The supported mechanisms. */
  public static final List<String> MECHANISMS = List.of(SCRAM_256, SCRAM_1, X509, PLAIN);

  public Credentials {
    if (user.isEmpty() || authSource.isEmpty()) {
      throw new IllegalArgumentException("a user needs a name and a database");
    }
    if (mechanism.isPresent() && !MECHANISMS.contains(mechanism.get())) {
      throw new IllegalArgumentException(
          "no mechanism '%s'; there are %s"
              .formatted(mechanism.get(), String.join(", ", MECHANISMS)));
    }
  }

  /** A user in admin, with the server's default mechanism. */
  public static Credentials of(String user, String password) {
    return new Credentials(user, password, DEFAULT_SOURCE, Optional.empty());
  }

  /**
   * The credentials of the members themselves, with a key of their key file. It allows everything.
   */
  public static Credentials ofMembers(String key) {
    return KeyFile.credentials(key);
  }

  /**
   * Whether the sidecar can create the user with its password. Users of other databases or
   * mechanisms are managed elsewhere.
   */
  public boolean canBeCreated() {
    return authSource.equals(DEFAULT_SOURCE)
        && (mechanism.isEmpty()
            || mechanism.get().equals(SCRAM_1)
            || mechanism.get().equals(SCRAM_256));
  }

  /** Whether the user logs in with the client's certificate. */
  public boolean isCertificate() {
    return mechanism.filter(X509::equals).isPresent();
  }

  /** A hash by which two processes compare their credentials. It must not be stored or logged. */
  public String digest() {
    return Sha256.of(String.join("\0", user, authSource, password));
  }

  /** The same for the driver. */
  public MongoCredential forDriver() {
    char[] secret = password.toCharArray();
    return switch (mechanism.orElse("")) {
      case SCRAM_1 -> MongoCredential.createScramSha1Credential(user, authSource, secret);
      case SCRAM_256 -> MongoCredential.createScramSha256Credential(user, authSource, secret);
      case X509 -> MongoCredential.createMongoX509Credential(user);
      case PLAIN -> MongoCredential.createPlainCredential(user, authSource, secret);
      default -> MongoCredential.createCredential(user, authSource, secret);
    };
  }

  /** The user without the password. */
  @Override
  public String toString() {
    return user + "@" + authSource;
  }
}
