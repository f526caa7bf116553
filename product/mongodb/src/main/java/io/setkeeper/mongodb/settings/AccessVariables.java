package io.setkeeper.mongodb.settings;

import static io.setkeeper.mongodb.settings.Variable.variable;

import io.setkeeper.mongodb.connection.Credentials;
import java.nio.file.Path;
import java.util.List;

/**
 * The variables for authentication and TLS, with the names that the older sidecars have for them.
 */
public final class AccessVariables {
  private AccessVariables() {}

  static final Variable<String> USER =
      variable(
          Values.TEXT,
          "the user that the sidecar authenticates as; the sidecar creates it if the set has no user",
          "MONGODB_USERNAME",
          "MONGO_USERNAME");

  static final Variable<String> PASSWORD =
      variable(Values.SECRET, "its password", "MONGODB_PASSWORD", "MONGO_PASSWORD");

  static final Variable<String> AUTH_SOURCE =
      variable(
              Values.TEXT,
              "the user's authentication database",
              "MONGODB_DATABASE",
              "MONGO_AUTH_SOURCE")
          .or(Credentials.DEFAULT_SOURCE, Credentials.DEFAULT_SOURCE);

  static final Variable<String> MECHANISM =
      variable(
              Values.oneOf(Credentials.MECHANISMS),
              "the authentication mechanism",
              "MONGO_AUTH_MECHANISM")
          .orFound("the SCRAM mechanism that the server offers");

  static final Variable<Path> KEY_FILE =
      variable(
          Values.FILE,
          "the mongods' `--keyFile`; the sidecar authenticates with it where its user does not exist yet",
          "SETKEEPER_KEY_FILE");

  static final Variable<Boolean> TLS =
      variable(Values.TRUE, "whether the mongods use TLS", "MONGO_SSL_ENABLED", "MONGO_TLS")
          .or(false, "false");

  static final Variable<Boolean> ANY_CERTIFICATE =
      variable(
              Values.TRUE,
              "whether to accept any certificate; anyone on the network path can then read and change everything",
              "MONGO_SSL_ALLOW_INVALID_CERTIFICATES")
          .or(false, "false");

  static final Variable<Boolean> ANY_HOSTNAME =
      variable(
              Values.TRUE,
              "whether to accept a trusted certificate that has another host name",
              "MONGO_SSL_ALLOW_INVALID_HOSTNAMES")
          .or(false, "false");

  static final Variable<Boolean> IDENTITY_CHECK =
      variable(
              Values.YES_OR_NO,
              "`false` is `MONGO_SSL_ALLOW_INVALID_HOSTNAMES=true`",
              "MONGO_TLS_IDENTITY_CHECK")
          .or(true, "true");

  static final Variable<Path> TLS_CA =
      variable(Values.FILE, "PEM, the certificate authorities to trust", "MONGO_TLS_CA")
          .orFound("those of the Java runtime");

  static final Variable<Path> TLS_CERT =
      variable(Values.FILE, "PEM, the client's certificate, with its chain", "MONGO_TLS_CERT");

  static final Variable<Path> TLS_KEY =
      variable(Values.FILE, "PEM, the client's key", "MONGO_TLS_KEY")
          .orFound("in the certificate's file");

  static final Variable<String> TLS_PASS =
      variable(Values.SECRET, "the password of an encrypted key", "MONGO_TLS_PASS");

  static final Variable<Path> TLS_CRL =
      variable(Values.FILE, "PEM, the revoked certificates", "MONGO_TLS_CRL");

  /** All of them, in the order of the table of settings. */
  public static final List<Variable<?>> ALL =
      List.of(
          USER,
          PASSWORD,
          AUTH_SOURCE,
          MECHANISM,
          KEY_FILE,
          TLS,
          TLS_CA,
          TLS_CERT,
          TLS_KEY,
          TLS_PASS,
          TLS_CRL,
          IDENTITY_CHECK,
          ANY_HOSTNAME,
          ANY_CERTIFICATE);
}
