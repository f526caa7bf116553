package io.setkeeper.operations.tls;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The lines of a manifest that give its pods a use of TLS, for a person who writes them.
 *
 * @param secret the Secret with the files; empty if they are from elsewhere
 * @param anyClient whether clients need no certificate
 * @param hasBackups whether a container makes backups
 */
record TlsLines(Optional<TlsSecret> secret, boolean anyClient, boolean hasBackups) {
  private static final String ANY_CLIENT = "--tlsAllowConnectionsWithoutCertificates";

  /** The options on mongod's command line. */
  String options(TlsMode mode) {
    List<String> words = new ArrayList<>(List.of("--tlsMode " + mode));
    secret.ifPresent(
        files -> {
          words.add("--tlsCertificateKeyFile " + certificate(files));
          words.add("--tlsCAFile " + ca(files));
        });
    if (anyClient) {
      words.add(ANY_CLIENT);
    }
    return String.join(" ", words);
  }

  /** The same in mongod's config file. */
  String section(TlsMode mode) {
    List<String> entries = new ArrayList<>(List.of("mode: " + mode));
    secret.ifPresent(
        files -> {
          entries.add("certificateKeyFile: " + certificate(files));
          entries.add("CAFile: " + ca(files));
        });
    if (anyClient) {
      entries.add("allowConnectionsWithoutCertificates: true");
    }
    return "net: {tls: {%s}}".formatted(String.join(", ", entries));
  }

  /** The containers that connect to the mongods. */
  String clients() {
    return hasBackups ? "the sidecar and the container of the backups" : "the sidecar";
  }

  /** The variables of these containers. */
  String variables(TlsUse use) {
    return use.sidecars()
        ? secret
            .map(
                files ->
                    "MONGO_SSL_ENABLED \"true\", MONGO_TLS_CA %s/%s, MONGO_TLS_CERT %s/%s"
                        .formatted(
                            TlsPatch.SIDECAR_FOLDER,
                            files.ca(),
                            TlsPatch.SIDECAR_FOLDER,
                            files.certificate()))
            .orElse("MONGO_SSL_ENABLED \"true\", with the present files")
        : "no MONGO_SSL_ENABLED and no MONGO_TLS_…";
  }

  /** The volume, and where the containers mount it. */
  String volume() {
    return secret
        .map(
            files ->
                "the volume {name: %s, secret: {secretName: %s, defaultMode: 0444}}, which mongod mounts at %s and %s at %s"
                    .formatted(
                        TlsPatch.VOLUME,
                        files.name(),
                        TlsPatch.MONGOD_FOLDER,
                        clients(),
                        TlsPatch.SIDECAR_FOLDER))
        .orElse("the present volumes");
  }

  /** The pod template, in one sentence. */
  String manifest(TlsUse use) {
    return use.mode() == TlsMode.DISABLED
        ? "mongod without --tls… options, %s without MONGO_SSL_ENABLED and MONGO_TLS_…, and no volume for them"
            .formatted(clients())
        : "mongod with %s; %s with %s; %s"
            .formatted(options(use.mode()), clients(), variables(use), volume());
  }

  /**
   * The values of Setkeeper's chart, in one line. Helm replaces lists, so it has only what changes
   * in one.
   */
  String values(TlsUse use) {
    if (use.mode() == TlsMode.DISABLED) {
      return "tls.secret \"\""
          + (anyClient ? ", and remove %s from mongod.args".formatted(ANY_CLIENT) : "");
    }
    List<String> values = new ArrayList<>();
    secret.ifPresent(
        files -> {
          values.add("tls.secret " + files.name());
          if (!files.certificate().equals(TlsSecret.CERTIFICATE)) {
            values.add("tls.certificate " + files.certificate());
          }
          if (!files.ca().equals(TlsSecret.CA)) {
            values.add("tls.ca " + files.ca());
          }
        });
    values.add("tls.mode " + use.mode());
    if (anyClient) {
      values.add("and add %s to mongod.args".formatted(ANY_CLIENT));
    }
    return String.join(", ", values);
  }

  private static String certificate(TlsSecret files) {
    return TlsPatch.MONGOD_FOLDER + "/" + files.certificate();
  }

  private static String ca(TlsSecret files) {
    return TlsPatch.MONGOD_FOLDER + "/" + files.ca();
  }
}
