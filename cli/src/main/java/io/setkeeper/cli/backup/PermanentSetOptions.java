package io.setkeeper.cli.backup;

import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.newset.RestoredDeployment;
import io.setkeeper.restore.newset.RestoredFiles;
import io.setkeeper.restore.newset.RestoredService;
import io.setkeeper.system.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code restore} for a new set that stays in service. */
final class PermanentSetOptions {
  private static final Duration CONNECTIONS_WITHIN = Duration.ofMinutes(1);

  @Option(
      names = {"-o", "--output-dir"},
      paramLabel = "DIR",
      description =
          "Writes the manifests of the restored set into a new directory, as create does.")
  private Optional<Path> output = Optional.empty();

  @Option(
      names = "--backups",
      paramLabel = "on|off|separate",
      description =
          "Whether the restored set makes backups. The default is on in the original namespace and"
              + " with --output-dir. For a drill with --from, separate uses a new repository inside the original one.")
  private Optional<String> backups = Optional.empty();

  /** Refuses these options beside the option of a mode that creates no set. */
  void refuseWith(String mode) {
    if (output.isPresent() || backups.isPresent()) {
      String option = output.isPresent() ? "--output-dir" : "--backups";
      throw new CommandException(
          "%s creates no new set, so it takes no %s".formatted(mode, option), "Omit " + option);
    }
  }

  /**
   * The request with these options.
   *
   * @throws CommandException if one of them can't be used
   */
  RestoreRequest addTo(RestoreRequest request) {
    return backups
        .or(() -> output.map(_ -> "on"))
        .map(PermanentSetOptions::mode)
        .map(request::withBackups)
        .orElse(request);
  }

  /** Refuses the directory of a new restore. A resumed one may have filled its own. */
  void checkOutput() {
    output.map(ManifestDirectory::new).ifPresent(ManifestDirectory::checkEmpty);
  }

  private static RestoreRequest.BackupMode mode(String text) {
    return switch (text) {
      case "on" -> RestoreRequest.BackupMode.ON;
      case "off" -> RestoreRequest.BackupMode.OFF;
      case "separate" -> RestoreRequest.BackupMode.SEPARATE;
      default ->
          throw new CommandException(
              "--backups can't be '%s'".formatted(text), "Use on, off or separate");
    };
  }

  /** Waits for the connection Secrets of a healthy set, and writes its manifests. */
  void finish(RestoredDeployment restored, Streams streams) throws InterruptedException {
    MongoDeployment deployment = restored.deployment();
    RestoredService service = new RestoredService(deployment, restored.access());
    service.recoverDeclarations().forEach(streams::println);
    var _ =
        Poll.of(Duration.ofMillis(500), CONNECTIONS_WITHIN)
            .until(() -> service.pendingConnections().isEmpty());
    service.notes().forEach(streams::println);
    if (output.isPresent()) {
      ManifestDirectory directory = new ManifestDirectory(output.get());
      directory.complete(RestoredFiles.of(deployment.kube(), deployment.statefulSets()));
      streams.println(
          "Wrote the manifests to %s. Keep a copy of %s, but don't commit it"
              .formatted(directory.path(), directory.secrets()));
    }
  }
}
