package io.setkeeper.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A file of {@code NAME=VALUE} lines, which is always replaced as a whole. */
record ValuesFile(Path path) {
  /** The values by name; empty if there is no file. */
  SortedMap<String, String> read() {
    SortedMap<String, String> all = new TreeMap<>();
    try {
      for (String line : Files.readAllLines(path)) {
        int sign = line.indexOf('=');
        if (sign > 0) {
          all.put(line.substring(0, sign), line.substring(sign + 1));
        }
      }
      return all;
    } catch (NoSuchFileException none) {
      return all;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Replaces the file. */
  void write(SortedMap<String, String> values) {
    Path fresh = path.resolveSibling(path.getFileName() + ".new");
    try {
      Files.write(fresh, values.entrySet().stream().map(ValuesFile::line).toList());
      Files.move(fresh, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String line(Map.Entry<String, String> entry) {
    return entry.getKey() + "=" + entry.getValue();
  }
}
