package io.setkeeper.sandbox.node;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The log of a container: the file {@code log}, and {@code log.previous}, which has the previous
 * run or the older part of a long one. So each container has at most two files of limited size.
 * Thread-safe.
 */
final class LogFile implements Closeable {
  private static final String NAME = "log";
  private static final String PREVIOUS = "log.previous";

  private final Path file;
  private final long limit;
  private OutputStream out = OutputStream.nullOutputStream();
  private long size;

  /**
   * The log in this directory.
   *
   * @param limit the size in bytes at which a new file is started
   */
  LogFile(Path directory, long limit) {
    this.file = directory.resolve(NAME);
    this.limit = limit;
  }

  /** Whether a file in a container's directory is its log, or the previous one. */
  static boolean is(Path file) {
    return file.endsWith(NAME) || file.endsWith(PREVIOUS);
  }

  Path file() {
    return file;
  }

  /** Renames the current log to {@code log.previous} and starts a new one. */
  synchronized void startNewFile() throws IOException {
    out.close();
    Files.createDirectories(file.resolveSibling("."));
    if (Files.exists(file)) {
      Files.move(file, file.resolveSibling(PREVIOUS), StandardCopyOption.REPLACE_EXISTING);
    }
    out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    size = 0;
  }

  synchronized void write(byte[] bytes, int length) throws IOException {
    if (size > 0 && size + length > limit) {
      startNewFile();
    }
    out.write(bytes, 0, length);
    size += length;
  }

  /**
   * The last lines, limited in number and in bytes, so that the first one may lack its beginning;
   * empty if there is no log.
   */
  synchronized String tail(int bytes, int lines) {
    if (!Files.exists(file)) {
      return "";
    }
    try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
      long start = Math.max(0, log.length() - bytes);
      byte[] end = new byte[(int) (log.length() - start)];
      log.seek(start);
      log.readFully(end);
      List<String> all = new String(end, StandardCharsets.UTF_8).lines().toList();
      return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void close() {
    try {
      out.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
