package io.setkeeper.server;

import io.setkeeper.system.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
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
    List<String> lines = values.entrySet().stream().map(ValuesFile::line).toList();
    try {
      AtomicFile.replace(path, fresh -> Files.write(fresh, lines));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String line(Map.Entry<String, String> entry) {
    return entry.getKey() + "=" + entry.getValue();
  }
}
