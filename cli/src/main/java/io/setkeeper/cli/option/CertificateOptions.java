package io.setkeeper.cli.option;

import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.remote.CommandException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options that let cert-manager make a set's certificate. */
public final class CertificateOptions {
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?");

  @Option(
      names = "--issuer",
      paramLabel = "NAME",
      description = "Uses cert-manager to issue and renew the certificate, with this Issuer.")
  private Optional<String> issuer = Optional.empty();

  @Option(
      names = "--cluster-issuer",
      paramLabel = "NAME",
      description = "Like --issuer, but with a ClusterIssuer.")
  private Optional<String> clusterIssuer = Optional.empty();

  @Option(
      names = "--cert-manager",
      description = "Like --issuer, but with a new CA that cert-manager creates.")
  private boolean certManager;

  /**
   * Who makes the certificate. Without an option, Setkeeper does.
   *
   * @throws CommandException if the options name two issuers, or one that can't exist
   */
  public CertificateSource source() {
    if (issuer.isPresent() && clusterIssuer.isPresent()) {
      throw new CommandException(
          "--issuer and --cluster-issuer name two issuers for one certificate",
          "Use only one of them");
    }
    return issuer
        .map(name -> named("Issuer", name))
        .or(() -> clusterIssuer.map(name -> named("ClusterIssuer", name)))
        .orElse(certManager ? new CertificateSource.ManagedCa() : new CertificateSource.OwnCa());
  }

  private static CertificateSource named(String kind, String name) {
    if (!NAME.matcher(name).matches()) {
      throw new CommandException(
          "No %s can have the name '%s'".formatted(kind, name),
          "Choose an existing one: kubectl get %ss".formatted(kind.toLowerCase(Locale.ROOT)));
    }
    return new CertificateSource.Issuer(kind, name);
  }
}
