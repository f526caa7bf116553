package io.setkeeper.keeper.stall;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.setkeeper.manifests.template.RestartProbe;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * The named pipe on which the {@link RestartProbe} waits. Each line in it fails one probe.
 *
 * <p>A request never kills the next mongod. Linux discards an unread line when the sidecar closes
 * the pipe, or exits. A sidecar that freezes keeps it open, but it writes a line only after the
 * last one was read. So it leaves at most one, and the kubelet acts only on two failures in a row.
 *
 * <p>mongod's container can write to the pipe, too. The sidecar never reads it, so that can only
 * fail mongod's own probe, or block the sidecar's write until it is interrupted.
 */
final class RestartPipe {
  private static final Duration GLANCE = Duration.ofMillis(20);

  private final Path path;

  private RestartPipe(Path path) {
    this.path = path;
  }

  /**
   * Creates the pipe in the shared volume. That of an earlier run stays, because a probe may be
   * waiting on it. The probe may run as any user.
   */
  static RestartPipe createIn(Path volume) throws IOException {
    Path path = volume.resolve(RestartProbe.PIPE);
    Path directory = Objects.requireNonNull(path.getParent());
    if (!Files.isDirectory(directory, NOFOLLOW_LINKS)) {
      Files.createDirectory(directory);
    }
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    if (!isPipe(path)) {
      Files.deleteIfExists(path);
      mkfifo(path);
    }
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw-rw-"));
    return new RestartPipe(path);
  }

  /**
   * Fails one probe after the other, while a request is valid. An interrupt ends it.
   *
   * @param failed called whenever a probe has read its line
   */
  void failProbes(BooleanSupplier isValid, Runnable failed)
      throws IOException, InterruptedException {
    if (!isPipe(path)) {
      throw new IOException(path + " is not a pipe");
    }
    // Opening it for both directions does not wait for a probe. Only a stream tells what is unread.
    try (FileChannel pipe = FileChannel.open(path, READ, WRITE, NOFOLLOW_LINKS);
        FileInputStream unread = new FileInputStream(path.toFile())) {
      while (isValid.getAsBoolean()) {
        pipe.write(ByteBuffer.wrap(new byte[] {'\n'}));
        while (unread.available() > 0) {
          Thread.sleep(GLANCE);
        }
        failed.run();
        Thread.sleep(GLANCE); // mongod could empty the pipe in a loop
      }
    }
  }

  private static boolean isPipe(Path path) throws IOException {
    return Files.exists(path, NOFOLLOW_LINKS)
        && Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS).isOther();
  }

  /** Java has no method for this, and the sidecar's image has no other program. */
  @SuppressWarnings("restricted")
  private static void mkfifo(Path path) throws IOException {
    int result;
    try (Arena arena = Arena.ofConfined()) {
      Linker linker = Linker.nativeLinker();
      MethodHandle mkfifo =
          linker.downcallHandle(
              linker.defaultLookup().findOrThrow("mkfifo"),
              FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
      result = (int) mkfifo.invokeExact(arena.allocateFrom(path.toString()), 0600);
    } catch (Throwable e) {
      throw new IOException("mkfifo can't be called: " + e, e);
    }
    if (result != 0) {
      throw new IOException("mkfifo failed for " + path);
    }
  }
}
