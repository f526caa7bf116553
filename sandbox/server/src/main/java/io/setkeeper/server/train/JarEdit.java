package io.setkeeper.server.train;

import io.setkeeper.system.AtomicFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** A change of the files in a jar. They keep their order and their times. */
@FunctionalInterface
interface JarEdit {
  /** The new content of a file; empty to leave it out. */
  Optional<byte[]> content(String name, byte[] old) throws IOException;

  /**
   * Replaces a jar by a changed copy.
   *
   * @param notice the copy's comment, which says what was changed
   */
  static void apply(ZipFile jar, String notice, JarEdit edit) throws IOException {
    AtomicFile.replace(Path.of(jar.getName()), fresh -> copy(jar, notice, edit, fresh));
  }

  private static void copy(ZipFile jar, String notice, JarEdit edit, Path to) throws IOException {
    try (var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(to)))) {
      out.setComment(notice);
      for (ZipEntry entry : Collections.list(jar.entries())) {
        try (var in = jar.getInputStream(entry)) {
          Optional<byte[]> content = edit.content(entry.getName(), in.readAllBytes());
          if (content.isPresent()) {
            ZipEntry copy = new ZipEntry(entry.getName());
            copy.setTimeLocal(entry.getTimeLocal());
            out.putNextEntry(copy);
            out.write(content.get());
          }
        }
      }
    }
  }
}
