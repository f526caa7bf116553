package io.setkeeper.backup.pull;

import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The work directory of a pull, which one process has at a time. It lasts from run to run, for
 * restic's cache. A pull also works with an empty one, but sends a request for each snapshot then.
 */
final class PullDirectory implements AutoCloseable {
  static final String CACHE = "cache";

  private final Path path;
  private final FileChannel lock;

  private PullDirectory(Path path, FileChannel lock) {
    this.path = path;
    this.lock = lock;
  }

  /** Takes the directory; empty if another pull has it. Only its owner can read a new one. */
  static Optional<PullDirectory> take(Path path) throws IOException {
    Files.createDirectories(
        path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    FileChannel lock =
        FileChannel.open(path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (lock.tryLock() == null) {
      lock.close();
      return Optional.empty();
    }
    return Optional.of(new PullDirectory(path, lock));
  }

  /**
   * Records that a pod works here, and returns the earlier pods that did not finish, and are known
   * to have stopped with their restic.
   *
   * <p>That they no longer have the directory shows it only under the same kernel. Kubernetes takes
   * the volume from a node that is cut off, where a pod may run on. Its lock in the repository
   * stays until restic finds that nobody refreshes it.
   *
   * @param boot differs for each node, and for each of its starts
   */
  List<String> begin(String pod, String boot) throws IOException {
    Path file = path.resolve("pods");
    List<String> earlier = Files.exists(file) ? Files.readAllLines(file) : List.of();
    Files.write(
        file, Stream.concat(Stream.of(pod + " " + boot), earlier.stream()).limit(100).toList());
    return earlier.stream()
        .map(it -> it.split(" ", 2))
        .filter(it -> it.length == 1 || it[1].equals(boot))
        .map(it -> it[0])
        .toList();
  }

  /** The boot ID of this node. Without one, no other pod has the same. */
  static String boot() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    } catch (IOException unreadable) {
      return UUID.randomUUID().toString();
    }
  }

  /** Records that no earlier pod has left a lock. */
  void finish() throws IOException {
    Files.deleteIfExists(path.resolve("pods"));
  }

  /** Whether a pull from here has seen an isolated repository at this address. */
  boolean knows(String address) throws IOException {
    Path file = path.resolve("repository");
    return Files.exists(file) && Files.readString(file).equals(address);
  }

  void remember(String address) throws IOException {
    Files.writeString(path.resolve("repository"), address);
  }

  /** Deletes the caches of staging repositories. restic dates a cache whenever it opens it. */
  void deleteUnusedCaches() throws IOException {
    Instant unused = Instant.now().minus(Duration.ofDays(1));
    try (Stream<Path> caches = Files.list(Files.createDirectories(path.resolve(CACHE)))) {
      for (Path cache : caches.filter(Files::isDirectory).toList()) {
        if (Files.getLastModifiedTime(cache).toInstant().isBefore(unused)) {
          FileTree.delete(cache);
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
