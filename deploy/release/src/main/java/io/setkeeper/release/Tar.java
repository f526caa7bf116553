package io.setkeeper.release;

import io.setkeeper.image.Directories;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;

/**
 * A compressed tar archive. All of its files belong to root and have one modification time, so the
 * same contents always give the same archive.
 */
final class Tar implements AutoCloseable {
  private static final int PROGRAM = 0755;
  private static final int FILE = 0644;

  private final TarArchiveOutputStream tar;
  private final Instant time;
  private final Set<String> directories = new HashSet<>();

  private Tar(TarArchiveOutputStream tar, Instant time) {
    this.tar = tar;
    this.time = time;
  }

  static Tar to(OutputStream out, Instant time) throws IOException {
    TarArchiveOutputStream tar =
        new TarArchiveOutputStream(
            new GzipCompressorOutputStream(out), StandardCharsets.UTF_8.name());
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    return new Tar(tar, time);
  }

  /**
   * Adds everything in a directory, under another path. Krew unpacks no links, so the archive has
   * what they lead to.
   */
  void addAll(Path directory, String at) throws IOException {
    for (Path path : Directories.everything(directory)) {
      String name = directory.equals(path) ? at : at + "/" + directory.relativize(path);
      if (Files.isDirectory(path)) {
        directory(name);
      } else {
        try (InputStream in = Files.newInputStream(path)) {
          add(name, Files.isExecutable(path) ? PROGRAM : FILE, Files.size(path), in);
        }
      }
    }
  }

  /** Adds a text file. */
  void text(String name, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    add(name, FILE, bytes.length, new ByteArrayInputStream(bytes));
  }

  /** Adds a symbolic link. */
  void link(String name, String target) throws IOException {
    parents(name);
    TarArchiveEntry entry = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
    entry.setLinkName(target);
    put(entry);
    tar.closeArchiveEntry();
  }

  private void add(String name, int mode, long size, InputStream content) throws IOException {
    parents(name);
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setMode(mode);
    entry.setSize(size);
    put(entry);
    content.transferTo(tar);
    tar.closeArchiveEntry();
  }

  private void parents(String name) throws IOException {
    int slash = name.lastIndexOf('/');
    if (slash > 0) {
      directory(name.substring(0, slash));
    }
  }

  private void directory(String name) throws IOException {
    if (directories.add(name) && !name.equals(".")) {
      parents(name);
      TarArchiveEntry entry = new TarArchiveEntry(name + "/");
      entry.setMode(PROGRAM);
      put(entry);
      tar.closeArchiveEntry();
    }
  }

  private void put(TarArchiveEntry entry) throws IOException {
    entry.setIds(0, 0);
    entry.setNames("root", "root");
    entry.setModTime(time.toEpochMilli());
    tar.putArchiveEntry(entry);
  }

  @Override
  public void close() throws IOException {
    tar.close();
  }
}
