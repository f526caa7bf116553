package io.setkeeper.cli;

import io.setkeeper.operations.rotate.RotationRequest;
import io.setkeeper.remote.Refusal;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper rotate certificates}. */
@Command(
    name = "certificates",
    description =
        "Replaces the members' certificate, and the CA that they trust. Without options, it renews"
            + " a certificate that Setkeeper or its chart has made. With cert-manager, there"
            + " is nothing to do.",
    mixinStandardHelpOptions = true)
final class RotateCertificatesVerb implements Callable<Integer> {
  @Mixin private RotationOption rotation = new RotationOption();

  @Option(
      names = "--certificate",
      paramLabel = "FILE",
      description = "The new certificate, in PEM, for all members.")
  private Optional<Path> certificate = Optional.empty();

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "Its key, in PEM. By default, it is in the certificate's file.")
  private Optional<Path> key = Optional.empty();

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description =
          "All CAs that the members are to trust at the end, in PEM. By default, the present ones"
              + " stay. Without --certificate, the members trust these in addition.")
  private Optional<Path> ca = Optional.empty();

  @Option(
      names = "--new-ca",
      description =
          "Replaces the CA that Setkeeper has made, too: if its key is lost, or known to others.")
  private boolean newCa;

  @Override
  public Integer call() throws InterruptedException {
    if (certificate.isEmpty() && key.isEmpty() && ca.isEmpty()) {
      return rotation.run(new RotationRequest.OwnCertificates(newCa));
    }
    if (newCa) {
      throw new Refusal(
          "--new-ca makes the CA and the certificate, so it takes no files",
          "Leave it out, and name your own CA: --ca FILE");
    }
    return rotation.run(new RotationRequest.Certificates(read(certificate), read(key), read(ca)));
  }

  private static Optional<RotationRequest.Content> read(Optional<Path> file) {
    return file.map(it -> RotationOption.read(it, it.toString(), "Name a file in PEM"));
  }
}
