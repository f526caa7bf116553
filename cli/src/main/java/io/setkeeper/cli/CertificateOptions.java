package io.setkeeper.cli;

import io.setkeeper.operations.certificate.CertificateSource;
import io.setkeeper.remote.Refusal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options that let cert-manager make a set's certificate. */
final class CertificateOptions {
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?");

  @Option(
      names = "--issuer",
      paramLabel = "NAME",
      description = "cert-manager makes and renews the certificate, with this Issuer.")
  private Optional<String> issuer = Optional.empty();

  @Option(
      names = "--cluster-issuer",
      paramLabel = "NAME",
      description = "The same with a ClusterIssuer.")
  private Optional<String> clusterIssuer = Optional.empty();

  @Option(
      names = "--cert-manager",
      description = "The same with a new CA, which cert-manager makes, too.")
  private boolean certManager;

  /**
   * Who makes the certificate. Without an option, Setkeeper does.
   *
   * @throws Refusal if the options name two issuers, or one that can't exist
   */
  CertificateSource source() {
    if (issuer.isPresent() && clusterIssuer.isPresent()) {
      throw new Refusal(
          "--issuer and --cluster-issuer name two issuers for one certificate",
          "Leave one of them out");
    }
    return issuer
        .map(name -> named("Issuer", name))
        .or(() -> clusterIssuer.map(name -> named("ClusterIssuer", name)))
        .orElse(certManager ? new CertificateSource.ManagedCa() : new CertificateSource.OwnCa());
  }

  private static CertificateSource named(String kind, String name) {
    if (!NAME.matcher(name).matches()) {
      throw new Refusal(
          "No %s can have the name '%s'".formatted(kind, name),
          "Name one that this lists: kubectl get %ss".formatted(kind.toLowerCase(Locale.ROOT)));
    }
    return new CertificateSource.Issuer(kind, name);
  }
}
