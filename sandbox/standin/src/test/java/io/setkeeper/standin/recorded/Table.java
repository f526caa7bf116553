package io.setkeeper.standin.recorded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * A small table from the test resources. Values are separated by commas, and # begins a comment.
 */
final class Table {
  private Table() {}

  /**
   * Reads all rows.
   *
   * @param columns the number of columns; the last one may contain commas
   */
  static List<List<String>> read(String resource, int columns) {
    try (var stream = Objects.requireNonNull(Table.class.getResourceAsStream(resource), resource)) {
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> List.of(line.split(",", columns)))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
