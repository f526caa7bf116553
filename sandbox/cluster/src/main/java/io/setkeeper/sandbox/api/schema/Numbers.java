package io.setkeeper.sandbox.api.schema;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of a type by their protocol buffer numbers.
 *
 * @param fields the fields by number
 */
record Numbers(Map<Integer, Numbered> fields) {

  /** A field with its JSON name and type. */
  record Numbered(String name, FieldType type) {}

  /** Reads the table on first use. */
  private static final class Holder {
    static final Map<String, Numbers> TYPES = read();
  }

  static Optional<Numbers> of(String type) {
    return Optional.ofNullable(Holder.TYPES.get(type));
  }

  Optional<Numbered> field(int number) {
    return Optional.ofNullable(fields.get(number));
  }

  private static Map<String, Numbers> read() {
    Map<String, Numbers> types = new HashMap<>();
    for (String[] words : Schema.table("protobuf.txt")) {
      Map<Integer, Numbered> fields = new HashMap<>();
      for (int i = 1; i < words.length; i++) {
        String[] parts = words[i].split(":", -1);
        fields.put(Integer.valueOf(parts[0]), new Numbered(parts[1], FieldType.parse(parts[2])));
      }
      types.put(words[0], new Numbers(fields));
    }
    return types;
  }
}
