package io.setkeeper.mongodb.settings;

import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.TlsSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The reader of the settings for authentication and TLS. */
public final class AccessSettings {
  private static final String X509 = "MONGODB-X509";

  private final CheckedEnvironment environment;
  private final List<String> notes;

  private AccessSettings(CheckedEnvironment environment, List<String> notes) {
    this.environment = environment;
    this.notes = notes;
  }

  /**
   * Reads the settings.
   *
   * @throws UnusableSettings if there are faults in them; the message names all of them
   */
  public static MongodAccess read(Map<String, String> variables) throws UnusableSettings {
    CheckedEnvironment environment = new CheckedEnvironment(variables);
    MongodAccess access = read(environment, new ArrayList<>());
    if (!environment.faults().isEmpty()) {
      throw new UnusableSettings(environment.faults());
    }
    return access;
  }

  /**
   * Reads the settings as a part of others. The environment gets the faults.
   *
   * @param notes receives what a person should know
   */
  public static MongodAccess read(CheckedEnvironment environment, List<String> notes) {
    AccessSettings reader = new AccessSettings(environment, notes);
    return new MongodAccess(
        reader.credentials(), reader.tls(), environment.read(AccessVariables.KEY_FILE));
  }

  /** Reads only the user's credentials. Empty if there is none, or if it has a fault. */
  public static Optional<Credentials> credentials(Map<String, String> variables) {
    CheckedEnvironment environment = new CheckedEnvironment(variables);
    return new AccessSettings(environment, new ArrayList<>())
        .credentials()
        .filter(_ -> environment.faults().isEmpty());
  }

  private Optional<Credentials> credentials() {
    Optional<String> user = environment.read(AccessVariables.USER);
    Optional<String> password = environment.read(AccessVariables.PASSWORD);
    Optional<String> mechanism = environment.read(AccessVariables.MECHANISM);
    String source =
        environment.read(AccessVariables.AUTH_SOURCE).orElse(Credentials.DEFAULT_SOURCE);
    boolean byCertificate = mechanism.filter(X509::equals).isPresent();
    if (user.isEmpty()) {
      if (password.isPresent() || mechanism.isPresent()) {
        environment.fault(
            AccessVariables.USER.name()
                + " is not set, but a password or a mechanism is: set it, too");
      }
      return Optional.empty();
    }
    if (password.isEmpty() && !byCertificate) {
      environment.fault(
          "%s is set and %s is not: set both or neither"
              .formatted(AccessVariables.USER.name(), AccessVariables.PASSWORD.name()));
    }
    return Optional.of(new Credentials(user.get(), password.orElse(""), source, mechanism));
  }

  private Optional<TlsSettings> tls() {
    Optional<Path> ca = environment.read(AccessVariables.TLS_CA);
    Optional<Path> certificate = environment.read(AccessVariables.TLS_CERT);
    Optional<Path> key = environment.read(AccessVariables.TLS_KEY);
    Optional<Path> crl = environment.read(AccessVariables.TLS_CRL);
    Optional<String> password = environment.read(AccessVariables.TLS_PASS);
    boolean anyCertificate = is(AccessVariables.ANY_CERTIFICATE);
    boolean anyHostname = is(AccessVariables.ANY_HOSTNAME) || !is(AccessVariables.IDENTITY_CHECK);
    if (!is(AccessVariables.TLS)) {
      if (Stream.of(ca, certificate, key, crl).anyMatch(Optional::isPresent)) {
        environment.fault(
            "files for TLS are set, but %s is not true: set it to true, or unset the files"
                .formatted(AccessVariables.TLS.name()));
      }
      return Optional.empty();
    }
    if (key.isPresent() && certificate.isEmpty()) {
      environment.fault("MONGO_TLS_KEY is set and MONGO_TLS_CERT is not: set both or neither");
    }
    if (anyCertificate) {
      notes.add(
          AccessVariables.ANY_CERTIFICATE.name()
              + " is true: anyone on the network path to the mongods can read and change all data");
    }
    return Optional.of(
        new TlsSettings(ca, certificate, key, password, crl, anyCertificate, anyHostname));
  }

  private boolean is(Variable<Boolean> variable) {
    return environment.read(variable).orElse(false);
  }
}
