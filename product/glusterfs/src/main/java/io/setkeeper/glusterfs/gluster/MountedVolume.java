package io.setkeeper.glusterfs.gluster;

import io.setkeeper.system.Poll;
import io.setkeeper.system.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A volume that is mounted on this machine. Closing it unmounts it. */
public final class MountedVolume implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MountedVolume.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Path directory;

  private MountedVolume(Path directory) {
    this.directory = directory;
  }

  /**
   * Mounts a volume, and waits until its bricks answer.
   *
   * @param server the address of a machine of the pool
   * @param mounts the directory in which this creates a mount point
   * @throws GlusterFailure if the volume can't be mounted, or if something else is mounted there
   */
  public static MountedVolume mount(String server, String volume, Path mounts)
      throws GlusterFailure, IOException, InterruptedException {
    return mountAt(server, volume, Files.createDirectories(mounts).toRealPath().resolve(volume));
  }

  /**
   * Mounts a volume on a directory, and waits until its bricks answer.
   *
   * @throws GlusterFailure if the volume can't be mounted, or if something else is mounted there
   */
  public static MountedVolume mountAt(String server, String volume, Path on)
      throws GlusterFailure, IOException, InterruptedException {
    Path directory = real(on);
    Path log = directory.resolveSibling(directory.getFileName() + ".log");
    unmount(directory); // an earlier attempt may have left it
    Files.createDirectories(directory);
    MountedVolume mounted = new MountedVolume(directory);
    boolean usable = false;
    try {
      Subprocess.Result result =
          Program.run(
              List.of(
                  "glusterfs",
                  "--volfile-server=" + server,
                  "--volfile-id=" + volume,
                  "--log-file=" + log,
                  directory.toString()));
      if (result.exitCode() != 0) {
        throw new GlusterFailure(
            "The volume %s can't be mounted from %s: %s".formatted(volume, server, reason(log)));
      }
      mounted.check(volume);
      mounted.awaitBricks(volume);
      usable = true;
      return mounted;
    } finally {
      Files.deleteIfExists(log);
      if (!usable) {
        mounted.close();
      }
    }
  }

  /** The volume's root directory. */
  public Path root() {
    return directory;
  }

  /**
   * Checks that this volume is mounted on the directory. The content of the directory is deleted
   * later, so nothing else may be there.
   */
  private void check(String volume) throws GlusterFailure, IOException {
    Optional<MountTable.Mount> found = MountTable.read().at(directory.toString());
    if (found.filter(mount -> mount.isVolume(volume)).isEmpty()) {
      throw new GlusterFailure(
          "%s is not the volume %s, but %s"
              .formatted(
                  directory, volume, found.map(MountTable.Mount::toString).orElse("no mount")));
    }
  }

  /** A volume that was started a moment ago has no connection to its bricks yet. */
  private void awaitBricks(String volume) throws GlusterFailure, InterruptedException {
    Poll poll = Poll.of(PAUSE, TIMEOUT);
    while (true) {
      try (var entries = Files.newDirectoryStream(directory)) {
        var _ = entries.iterator().hasNext();
        return;
      } catch (IOException e) {
        if (!poll.pause()) {
          throw new GlusterFailure(
              "The bricks of the volume %s do not answer (%s): gluster volume status %s"
                  .formatted(volume, e.getMessage(), volume),
              e);
        }
      }
    }
  }

  /** The last error in the client's log. The program itself prints none. */
  private static String reason(Path log) throws IOException {
    if (!Files.exists(log)) {
      return "no reason given";
    }
    return Files.readAllLines(log).stream()
        .filter(line -> line.contains("] E ["))
        .reduce((first, second) -> second)
        .map(line -> line.substring(line.indexOf("] E [") + 4))
        .orElse("no reason given");
  }

  /** Unmounts the volume. If that fails, the next start of the service does it. */
  @Override
  public void close() {
    try {
      unmount(directory);
    } catch (GlusterFailure | IOException e) {
      LOG.warn("The directory {} can't be unmounted: {}", directory, e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Unmounts what a killed service has left mounted below a directory, and removes mount points.
   */
  public static void unmountAll(Path mounts)
      throws GlusterFailure, IOException, InterruptedException {
    if (!Files.isDirectory(mounts)) {
      return;
    }
    List<Path> left;
    try (var entries = Files.list(mounts.toRealPath())) {
      left = entries.filter(entry -> !entry.toString().endsWith(".log")).toList();
    }
    for (Path directory : left) {
      LOG.info("Unmounting {}, which an earlier run has left", directory);
      unmount(directory);
    }
  }

  /** The kernel names a mount by its path without links. The directory itself may not exist yet. */
  private static Path real(Path directory) throws IOException {
    Path absolute = directory.toAbsolutePath().normalize();
    Path parent = absolute.getParent();
    return parent == null || !Files.exists(parent)
        ? absolute
        : parent.toRealPath().resolve(absolute.getFileName());
  }

  /** Unmounts every volume of GlusterFS below a directory. */
  public static void unmountBelow(Path directory)
      throws GlusterFailure, IOException, InterruptedException {
    for (Path mounted : MountTable.read().volumesBelow(real(directory))) {
      unmount(mounted);
    }
  }

  /** Unmounts what is mounted on a directory, and removes the directory if it is empty then. */
  public static void unmount(Path from) throws GlusterFailure, IOException, InterruptedException {
    Path directory = real(from);
    if (MountTable.read().at(directory.toString()).isPresent()) {
      Subprocess.Result result = Program.run(List.of("umount", "--lazy", directory.toString()));
      if (result.exitCode() != 0) {
        throw new GlusterFailure(Program.reason(result));
      }
    }
    Files.deleteIfExists(directory); // only an empty directory: a mounted one is busy
  }
}
