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
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The options of {@code restore} for a new set that stays in service. */
final class PermanentSetOptions {
  static final String KEEP_KEYS = "--keep-storage-keys";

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
          "Whether the restored set makes backups. The default is on. In another namespace than the original's, off also ends the certificate renewal."
              + " For a drill with --from, separate uses a new repository inside the original one.")
  private Optional<String> backups = Optional.empty();

  @Option(
      names = KEEP_KEYS,
      description =
          "With --from: lets the backups keep this command's storage keys if they have no others, without a question.")
  private boolean keepsKeys;

  @Option(
      names = "--ttl",
      paramLabel = "on|off",
      description =
          "Whether TTL indexes delete expired documents. The default is on in the original namespace and with --output-dir.")
  private Optional<String> ttl = Optional.empty();

  /** Refuses these options beside the option of a mode that creates no set. */
  void refuseWith(String mode) {
    Map<String, Boolean> given =
        new TreeMap<>(
            Map.of(
                "--output-dir",
                output.isPresent(),
                "--backups",
                backups.isPresent(),
                "--ttl",
                ttl.isPresent(),
                KEEP_KEYS,
                keepsKeys));
    given.values().removeIf(isGiven -> !isGiven);
    if (!given.isEmpty()) {
      String option = given.keySet().iterator().next();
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
    if (ttl.filter(it -> !it.matches("on|off")).isPresent()) {
      throw new CommandException("--ttl can't be '%s'".formatted(ttl.get()), "Use on or off");
    }
    return request
        .withBackups(mode(backups.orElse("on")))
        .withTtl(ttl.map("on"::equals).or(() -> output.map(_ -> true)))
        .withKeepsStorageKeys(keepsKeys);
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
