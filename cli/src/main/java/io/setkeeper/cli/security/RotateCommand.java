package io.setkeeper.cli.security;

import io.setkeeper.cli.operation.StepOptions;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.text.Encoding;
import io.setkeeper.operations.backup.RepositoryChange;
import io.setkeeper.operations.backup.RepositoryProcedure;
import io.setkeeper.operations.security.certificate.CertificateOperation;
import io.setkeeper.operations.security.rotate.Rotation;
import io.setkeeper.operations.security.rotate.SecretInput;
import io.setkeeper.operations.security.user.UserPasswordProcedure;
import io.setkeeper.operations.security.user.UserPasswordRequest;
import io.setkeeper.remote.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper rotate}. */
@Command(
    name = "rotate",
    description = {
      "Rotates the key file, a password or the certificates while the set is running. If it is"
          + " interrupted, run the same command to resume.",
      KubernetesPermissions.WHICH_CLUSTER
    },
    subcommands = {
      RotateCommand.KeyFile.class,
      RotateCommand.Password.class,
      RotateCommand.Certificates.class,
      RotateCommand.BackupPassword.class
    })
public final class RotateCommand {

  @Command(
      name = "key-file",
      description =
          "Rotates the key with which the members authenticate to each other (mongod --keyFile)."
              + " The key must be in a Secret.")
  static final class KeyFile implements Callable<Integer> {
    @Mixin private StepOptions steps = new StepOptions();

    @Option(
        names = "--key-file",
        paramLabel = "FILE",
        description = "A file with the new key. By default, a random one is generated.")
    private Optional<Path> keyFile = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
      Optional<SecretInput> key = keyFile.map(KeyFile::read);
      return run(steps, Aspect.KEY_FILE, it -> Rotation.ofKeyFile(it, key));
    }

    private static SecretInput read(Path file) {
      return readFile(
          file, "The key file " + file, "Generate one: openssl rand -base64 756 > FILE");
    }
  }

  @Command(
      name = "password",
      description =
          "Replaces the password of the sidecars' user (MONGODB_PASSWORD), or of a declared user.")
  static final class Password implements Callable<Integer> {
    @Mixin private StepOptions steps = new StepOptions();

    @Option(
        names = "--password-stdin",
        description =
            "Reads the new password from standard input. By default, a random one is generated.")
    private boolean fromInput;

    @Option(
        names = "--user",
        paramLabel = "NAME",
        description =
            "A declared user, or its Secret. A second user gets the new password, and the old"
                + " credentials work until --finish.")
    private Optional<String> user = Optional.empty();

    @Option(
        names = "--finish",
        description = "Drops the previous user, unless a client is authenticated as that user.")
    private boolean finish;

    @Option(
        names = "--ignore-clients",
        description = "Drops the previous user even if clients may still use it.")
    private boolean force;

    @Override
    public Integer call() throws InterruptedException {
      if (user.isEmpty() && (finish || force)) {
        throw new CommandException(
            "--finish and --ignore-clients are for a declared user", "Name it: --user NAME");
      }
      if (finish && fromInput) {
        throw new CommandException(
            "--finish sets no password",
            "Run the command with --password-stdin first, and with --finish when the clients have"
                + " the new credentials");
      }
      Optional<SecretInput> password = fromInput ? Optional.of(read()) : Optional.empty();
      if (user.isEmpty()) {
        return run(steps, Aspect.PASSWORD, it -> Rotation.ofPassword(it, password));
      }
      UserPasswordRequest request = new UserPasswordRequest(user.get(), password, finish, force);
      return run(steps, Aspect.USER_PASSWORDS, it -> UserPasswordProcedure.of(it, request));
    }

    private static SecretInput read() {
      try {
        String text =
            Encoding.text(System.in.readAllBytes())
                .orElseThrow(() ->
                    new CommandException(
                        "Standard input is not UTF-8 text", "Write the password there as UTF-8"));
        return new SecretInput("standard input", text);
      } catch (IOException e) {
        throw new CommandException(
            "Standard input can't be read: " + e, "Write the password there");
      }
    }
  }

  @Command(
      name = "certificates",
      description =
          "Replaces the members' certificate, and the CA that they trust. Without options, it"
              + " renews a certificate that Setkeeper or its chart issued. With cert-manager, there"
              + " is nothing to do.")
  static final class Certificates implements Callable<Integer> {
    @Mixin private StepOptions steps = new StepOptions();

    @Option(
        names = "--certificate",
        paramLabel = "FILE",
        description = "The new certificate, in PEM, for all members.")
    private Optional<Path> certificate = Optional.empty();

    @Option(
        names = "--key",
        paramLabel = "FILE",
        description =
            "The certificate's private key, in PEM. By default, it is in the certificate's file.")
    private Optional<Path> key = Optional.empty();

    @Option(
        names = "--ca",
        paramLabel = "FILE",
        description =
            "All CAs that the members should trust after the rotation, in PEM. By default, the"
                + " current CAs are kept. Without --certificate, the members trust these in"
                + " addition.")
    private Optional<Path> ca = Optional.empty();

    @Option(
        names = "--new-ca",
        description =
            "Also replaces the CA that Setkeeper created. Use it if the CA's key is lost or"
                + " compromised.")
    private boolean newCa;

    @Override
    public Integer call() throws InterruptedException {
      if (certificate.isEmpty() && key.isEmpty() && ca.isEmpty()) {
        return run(steps, Aspect.CERTIFICATES, it -> CertificateOperation.renew(it, newCa));
      }
      if (newCa) {
        throw new CommandException(
            "--new-ca generates the CA and the certificate, so it takes no files",
            "Omit it, and specify your own CA: --ca FILE");
      }
      Optional<SecretInput> pem = read(certificate);
      Optional<SecretInput> keyPem = read(key);
      Optional<SecretInput> caPem = read(ca);
      return run(
          steps, Aspect.CERTIFICATES, it -> CertificateOperation.rotate(it, pem, keyPem, caPem));
    }

    private static Optional<SecretInput> read(Optional<Path> file) {
      return file.map(it -> readFile(it, it.toString(), "Specify a file in PEM format"));
    }
  }

  @Command(
      name = "backup-password",
      description =
          "Replaces the password of a backup repository. Its master key stays, so after a leak use backup move instead.")
  static final class BackupPassword implements Callable<Integer> {
    @Mixin private StepOptions steps = new StepOptions();

    @Option(
        names = "--secret",
        paramLabel = "NAME",
        description = "A Secret with the new RESTIC_PASSWORD. By default, one is created.")
    private Optional<String> secret = Optional.empty();

    @Option(
        names = "--repository",
        paramLabel = "first|second",
        description = "The default is first.")
    private String repository = "first";

    @Option(
        names = "--force",
        description = "Removes the previous password even if other sets use the repository.")
    private boolean force;

    @Override
    public Integer call() throws InterruptedException {
      RepositoryChange.ChangeType type =
          switch (repository) {
            case "first" -> RepositoryChange.ChangeType.PASSWORD;
            case "second" -> RepositoryChange.ChangeType.SECOND_PASSWORD;
            default ->
                throw new CommandException(
                    "There is no --repository " + repository, "Use first or second");
          };
      return steps.run(new RepositoryProcedure.Request(type, secret, force));
    }
  }

  private static int run(StepOptions steps, Aspect aspect, Function<OperationTarget, Operation> of)
      throws InterruptedException {
    return steps.runOnDeployment(aspect, KubernetesPermissions.TO_ROTATE, of);
  }

  /**
   * Reads a file that an option names.
   *
   * @param name the file in the message if it can't be read
   */
  private static SecretInput readFile(Path file, String name, String remedy) {
    try {
      return new SecretInput(file.toString(), Files.readString(file));
    } catch (IOException e) {
      throw new CommandException("%s can't be read: %s".formatted(name, e), remedy);
    }
  }
}
