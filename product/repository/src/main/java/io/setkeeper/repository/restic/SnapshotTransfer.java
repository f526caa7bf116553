package io.setkeeper.repository.restic;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.Installation;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The transfer of snapshots between two repositories, with {@code restic copy}. It takes no lock in
 * the source, so it never delays that repository. restic checks what it reads, and saves a snapshot
 * after its data, so a failure leaves no incomplete snapshot.
 *
 * <p>If one process can't have the credentials of both storages, the snapshots pass through a
 * staging repository on this disk. That keeps its data until it is cleared, so a growing oplog
 * segment is downloaded only once.
 */
public final class SnapshotTransfer {
  private static final List<String> COPY = List.of("copy", "--no-lock");

  /**
   * With the source's parameters, backups after a move are deduplicated against the copied ones.
   */
  private static final List<String> INIT =
      List.of("init", "--copy-chunker-params", SourceSnapshots.NO_CACHE);

  private final RepositoryVariables source;
  private final RepositoryVariables target;
  private final RepositoryVariables staging;
  private final Path directory;

  /** A transfer that has a directory to itself. */
  public SnapshotTransfer(RepositoryVariables source, RepositoryVariables target, Path directory) {
    this.source = source;
    this.target = target;
    this.directory = directory;
    this.staging =
        new RepositoryVariables(
            Map.of(
                RepositoryVariables.ADDRESS,
                stagingDirectory().toString(),
                RepositoryVariables.PASSWORD,
                UUID.randomUUID().toString()));
    clear();
  }

  /** Whether a snapshot needs space on this disk. */
  public boolean isStaged() {
    return !target.canBeOpenedWith(source);
  }

  /** The directory that it fills, with the staging repository and restic's cache. */
  public Path directory() {
    return directory;
  }

  public Path stagingDirectory() {
    return directory.resolve("staging");
  }

  /** Creates the target if it does not exist, and returns whether it exists now. */
  public boolean createTarget() throws InterruptedException {
    return restic(target.all())
        .createIfMissing(
            directory,
            () ->
                restic(target.copyingFrom(isStaged() ? openStaging() : source))
                    .once(directory, INIT));
  }

  /** Copies snapshots, which get new IDs. restic skips one that no longer exists. */
  public void copy(List<String> ids) throws InterruptedException {
    List<String> named = Stream.concat(copyFromSource().stream(), ids.stream()).toList();
    if (isStaged()) {
      var _ = restic(openStaging().copyingFrom(source)).run(directory, named);
      var _ = restic(target.copyingFrom(staging)).run(directory, COPY);
    } else {
      var _ = restic(target.copyingFrom(source)).run(directory, named);
    }
  }

  /**
   * A source can choose the path of its cache (see {@link SourceSnapshots}), and so erase another
   * repository on this machine. A container has none to lose, unless the target is a directory.
   */
  private List<String> copyFromSource() {
    return Installation.isInContainer() && !target.mayBeDirectory()
        ? COPY
        : Stream.concat(COPY.stream(), Stream.of(SourceSnapshots.NO_CACHE)).toList();
  }

  /** Frees the disk. */
  public void clear() {
    empty(directory);
  }

  /** Returns the staging repository, without snapshots. */
  private RepositoryVariables openStaging() throws InterruptedException {
    if (!Files.exists(stagingDirectory().resolve("config"))) {
      empty(stagingDirectory());
      var _ = restic(staging.copyingFrom(source)).run(directory, INIT);
    }
    empty(stagingDirectory().resolve("snapshots"));
    return staging;
  }

  private Restic restic(Map<String, String> environment) {
    return new Repository(environment, "", directory).restic();
  }

  private static void empty(Path path) {
    try {
      FileTree.delete(path);
      Files.createDirectories(path);
    } catch (IOException e) {
      throw new BackupFailure("the directory %s can't be used: %s".formatted(path, e), e);
    }
  }
}
