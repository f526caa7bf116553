package io.setkeeper.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The replacement of a file by a rename. A reader sees the old content or the new one, never a
 * part. A file has one writer at a time.
 */
public final class AtomicFile {
  private AtomicFile() {}

  /** Writes a temporary file, and sets its permissions or flushes it to disk if it needs that. */
  @FunctionalInterface
  public interface Content {
    void writeTo(Path temporary) throws IOException;
  }

  /** Replaces a file by a text in UTF-8. */
  public static void write(Path file, String text) throws IOException {
    replace(file, temporary -> Files.writeString(temporary, text));
  }

  /** Replaces a file. The temporary file is {@code NAME.new} beside it, and does not exist yet. */
  public static void replace(Path file, Content content) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(temporary);
    replace(file, temporary, content);
  }

  /** Replaces a file through this temporary one, which must be on the same file system. */
  public static void replace(Path file, Path temporary, Content content) throws IOException {
    content.writeTo(temporary);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
