package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.SetOption;
import io.setkeeper.rehearsal.BackupChoice;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.repository.Overrides;
import io.setkeeper.server.Dist;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code rehearse} that choose the backup, and describe the copy. */
final class CopyOptions {
  @Option(
      names = "--from",
      paramLabel = "REPOSITORY",
      description = {
        FromOption.REPOSITORY,
        "By default, the running set's repository, with the password and the keys from its Secrets."
      })
  private Optional<String> from = Optional.empty();

  @Mixin private ReceivedBeforeOption receivedBefore = new ReceivedBeforeOption();

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "The target time, as for restore. The default is latest.")
  private String to = "latest";

  @Option(
      names = "--into",
      paramLabel = "NAMESPACE",
      description =
          "The namespace of the copy. It is created if necessary, and never deleted. The default is a temporary one, such as shop-rehearsal.")
  private Optional<String> into = Optional.empty();

  @Option(
      names = {"-f", "--filename"},
      paramLabel = "FILE|DIR",
      description =
          "Manifests with the objects that the repository lacks, such as image pull Secrets. The set's keys and passwords are not taken from them.")
  private List<String> files = List.of();

  @Option(
      names = "--service-account",
      paramLabel = "NAME",
      description =
          "The ServiceAccount of the copy's pods, such as one with a cloud identity. It must exist in the namespace of --into.")
  private Optional<String> account = Optional.empty();

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "The number of members. The default is the original's.")
  private Optional<Integer> replicas = Optional.empty();

  @Option(
      names = "--storage",
      paramLabel = "SIZE",
      description = "The size of each member's volume. The default is the original's.")
  private Optional<String> storage = Optional.empty();

  @Option(
      names = "--storage-class",
      paramLabel = "CLASS",
      description = "The StorageClass of the copy's volumes.")
  private Optional<String> storageClass = Optional.empty();

  @Option(
      names = "--mongodb-image",
      paramLabel = "IMAGE",
      description = "The image of the restored mongods.")
  private Optional<String> image = Optional.empty();

  @Option(names = "--sidecar-image", paramLabel = "IMAGE", description = "The sidecar's image.")
  private Optional<String> sidecarImage = Optional.empty();

  @Option(
      names = "--backup-image",
      paramLabel = "IMAGE",
      description =
          "The image of the backup process. With --sidecar-image PREFIX/keeper, the default is PREFIX/backup.")
  private Optional<String> backupImage = Optional.empty();

  @Option(
      names = "--any-node",
      description =
          "Drops the pods' node selector, affinity, spread constraints, runtime class and scheduler.")
  private boolean anyNode;

  @Option(
      names = "--repository-in-cluster",
      paramLabel = "ADDRESS",
      description = "The repository's address for the pods, if it differs from this machine's.")
  private Optional<String> inCluster = Optional.empty();

  /**
   * @throws CommandException if an option can't be used
   */
  BackupChoice choice(SetOption set, Environment environment) {
    RestoredSetOptions copy = new RestoredSetOptions(image, into, account, replicas, storage);
    Overrides overrides =
        RestoredSetOptions.overrides(storageClass, sidecarImage, backupImage, anyNode);
    if (!set.runtime().isCluster()
        && (!overrides.equals(Overrides.NONE) || inCluster.isPresent())) {
      throw new CommandException(
          "The options for StorageClasses, nodes, the pods' address of the repository and Setkeeper's images are for a cluster",
          "Name one: --context CONTEXT; or omit them");
    }
    // The copy behaves as its original does, so its TTL indexes work.
    RestoreRequest restore =
        copy.request(to, false, environment)
            .withBackups(RestoreRequest.BackupMode.OFF)
            .withTtl(Optional.of(true));
    return new BackupChoice(
        from,
        receivedBefore.with(from),
        all -> FromOption.select(all, set, Optional.empty()),
        inCluster,
        files,
        overrides.updatingTo(() -> Dist.ofProcess().version()),
        restore);
  }
}
