package io.setkeeper.cli.security;

import io.setkeeper.cli.operation.StepOptions;
import io.setkeeper.cli.option.CertificateOptions;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.operations.security.tls.TlsOperation;
import io.setkeeper.operations.security.tls.TlsRequest;
import io.setkeeper.remote.CommandException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper tls on}. */
@Command(
    name = "on",
    description = {
      "Enables TLS for members and sidecars. It is optional for clients until you add --require.",
      KubernetesPermissions.WHICH_CLUSTER
    })
final class TlsOnCommand implements Callable<Integer> {

  @Mixin private StepOptions steps = new StepOptions();

  @Option(
      names = "--secret",
      paramLabel = "NAME",
      description =
          "The Secret with the certificate of all members and the CA. Without it, a set that has"
              + " no certificate gets one from a new CA, and does not require client"
              + " certificates.")
  private Optional<String> secret = Optional.empty();

  @Option(
      names = "--certificate",
      paramLabel = "KEY",
      description =
          "The Secret key that holds the certificate together with its private key. The default"
              + " is tls-combined.pem.")
  private Optional<String> certificate = Optional.empty();

  @Option(
      names = "--ca",
      paramLabel = "KEY",
      description = "The Secret key that holds the CA certificate. The default is ca.crt.")
  private Optional<String> ca = Optional.empty();

  @Mixin private CertificateOptions issuer = new CertificateOptions();

  @Option(names = "--require", description = "Rejects clients that do not use TLS.")
  private boolean require;

  @Option(
      names = "--ignore-clients",
      description = "With --require: continues even if clients are connected without TLS.")
  private boolean shutOut;

  @Option(
      names = "--clients-without-certificates",
      description =
          "Clients need no certificate of their own. With --secret, mongod otherwise refuses a"
              + " client that uses TLS without a certificate of this CA.")
  private boolean anyClient;

  @Override
  public Integer call() throws InterruptedException {
    if (secret.isEmpty() && (certificate.isPresent() || ca.isPresent())) {
      throw new CommandException(
          "--certificate and --ca name keys of a Secret", "Specify the Secret, too: --secret NAME");
    }
    CertificateSource source = issuer.source();
    if (secret.isPresent() && !(source instanceof CertificateSource.OwnCa)) {
      throw new CommandException(
          "--secret names an existing certificate, but the cert-manager option asks for a new"
              + " one",
          "Use only one of them");
    }
    Optional<TlsSecret> named =
        secret.map(name ->
            new TlsSecret(
                name, certificate.orElse(TlsSecret.CERTIFICATE), ca.orElse(TlsSecret.CA)));
    TlsRequest request = new TlsRequest.On(named, source, require, anyClient, shutOut);
    return steps.runOnDeployment(
        Aspect.TLS,
        secret.isPresent()
            ? KubernetesPermissions.TO_SWITCH_TLS
            : KubernetesPermissions.TO_GET_A_CERTIFICATE,
        it -> TlsOperation.of(it, request));
  }
}
