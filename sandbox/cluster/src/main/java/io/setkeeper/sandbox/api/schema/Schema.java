package io.setkeeper.sandbox.api.schema;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The table of types, read on first use. */
final class Schema {
  private final Map<String, Map<String, FieldType>> types;

  /** Delays reading the table until the first object is written. */
  private static final class Holder {
    static final Schema SCHEMA = new Schema(read());
  }

  private Schema(Map<String, Map<String, FieldType>> types) {
    this.types = types;
  }

  static Schema get() {
    return Holder.SCHEMA;
  }

  /** The fields of a type; empty for a basic type. */
  Optional<Map<String, FieldType>> fields(String type) {
    return Optional.ofNullable(types.get(type));
  }

  /** All types by name. */
  Map<String, Map<String, FieldType>> types() {
    return types;
  }

  /** The name in the table of a kind's type. The group matters because two groups have an Event. */
  static String typeOf(String group, String kind) {
    return group.equals("events.k8s.io") ? "events." + kind : kind;
  }

  private static Map<String, Map<String, FieldType>> read() {
    Map<String, Map<String, FieldType>> types = new TreeMap<>();
    for (String[] words : table("types.txt")) {
      Map<String, FieldType> fields = new LinkedHashMap<>();
      for (int i = 1; i < words.length; i++) {
        String[] parts = words[i].split(":", 2);
        fields.put(parts[0], FieldType.parse(parts[1]));
      }
      types.put(words[0], fields);
    }
    return types;
  }

  /** The lines of a table in this package's resources, as words and without the comments. */
  static List<String[]> table(String name) {
    try (InputStream in = Objects.requireNonNull(Schema.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" ", -1))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
