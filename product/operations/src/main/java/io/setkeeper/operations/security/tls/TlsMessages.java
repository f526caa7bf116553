package io.setkeeper.operations.security.tls;

import static io.setkeeper.manifests.pod.PodTls.CLIENT_DIRECTORY;
import static io.setkeeper.manifests.pod.PodTls.SERVER_DIRECTORY;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.pod.TlsSecret;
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
record TlsMessages(Optional<TlsSecret> secret, boolean anyClient, boolean hasBackups) {
  /** What a mode means for members and clients. */
  static StepReason meaning(TlsMode mode) {
    return switch (mode) {
      case DISABLED -> TlsReason.NOBODY_USES_TLS.with();
      case ALLOW -> TlsReason.MEMBERS_ACCEPT_TLS.with();
      case PREFER -> TlsReason.MEMBERS_USE_TLS.with();
      case REQUIRE -> TlsReason.CLIENTS_NEED_TLS.with();
    };
  }

  /** What a set has reached, and what a person should do next. */
  List<StepReason> summary(TlsUse use) {
    List<StepReason> summary = new ArrayList<>();
    summary.add(TlsReason.REACHED.with(use.mode(), meaning(use.mode())));
    if (use.mode() == TlsMode.PREFER) {
      summary.add(TlsReason.REQUIRE_NEXT.with());
    }
    if (use.mode().connectsWithTls() && !anyClient) {
      summary.add(TlsReason.CLIENTS_NEED_CERTIFICATES.with());
    }
    return summary;
  }

  /** The options on mongod's command line. */
  String options(TlsMode mode) {
    return String.join(
        " ",
        new PodTls(TlsUse.of(mode), secret, anyClient)
            .options(SERVER_DIRECTORY).stream().flatMap(List::stream).toList());
  }

  /** The same in mongod's config file. */
  String section(TlsMode mode) {
    List<String> entries = new ArrayList<>(List.of("mode: " + mode));
    secret.ifPresent(files -> {
      entries.add("certificateKeyFile: " + SERVER_DIRECTORY + "/" + files.certificate());
      entries.add("CAFile: " + SERVER_DIRECTORY + "/" + files.ca());
    });
    if (anyClient) {
      entries.add("allowConnectionsWithoutCertificates: true");
    }
    return "net: {tls: {%s}}".formatted(String.join(", ", entries));
  }

  /** The containers that connect to the mongods. */
  StepReason clients() {
    return (hasBackups ? TlsReason.SIDECAR_AND_BACKUPS : TlsReason.SIDECAR).with();
  }

  /** The variables of these containers. */
  StepReason variables(TlsUse use) {
    return use.sidecars()
        ? secret
            .map(files ->
                TlsReason.VARIABLES.with(
                    CLIENT_DIRECTORY + "/" + files.ca(),
                    CLIENT_DIRECTORY + "/" + files.certificate()))
            .orElse(TlsReason.PRESENT_VARIABLES.with())
        : TlsReason.NO_VARIABLES.with();
  }

  /** The volume, and where the containers mount it. */
  StepReason volume() {
    return secret
        .map(files ->
            TlsReason.VOLUME.with(
                PodTls.VOLUME, files.name(), SERVER_DIRECTORY, clients(), CLIENT_DIRECTORY))
        .orElse(TlsReason.PRESENT_VOLUMES.with());
  }
}
