package io.setkeeper.sandbox.network;

import io.setkeeper.system.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * The two copies of the hosts file. One is replaced by renaming, so that no reader sees a partial
 * file. The other is overwritten in place, for programs that have it mounted: a mount would not
 * follow a rename.
 *
 * @param replaced the copy for most programs
 * @param overwritten the copy to mount
 */
public record HostsFiles(Path replaced, Path overwritten) {
  /**
   * The overwritten copy is padded with empty lines to a multiple of this size, so that a write
   * never has to truncate it.
   */
  private static final int STEP = 64 * 1024;

  public static HostsFiles in(Path directory) {
    return new HostsFiles(directory.resolve("hosts"), directory.resolve("hosts.mounted"));
  }

  void write(String content) {
    byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
    int size = (bytes.length / STEP + 1) * STEP;
    byte[] padded = Arrays.copyOf(bytes, size);
    Arrays.fill(padded, bytes.length, size, (byte) '\n');
    try {
      AtomicFile.write(replaced, content);
      Files.write(overwritten, padded, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + replaced, e);
    }
  }
}
