package io.setkeeper.sandbox.api.schema;

/**
 * The type of a field.
 *
 * @param shape whether the field has one value, a list or a map
 * @param name the type of a single value: a type in the table, or a basic one
 */
record FieldType(Shape shape, String name) {
  /** One value, a list, or a map with text keys. */
  enum Shape {
    ONE,
    LIST,
    MAP
  }

  static FieldType parse(String text) {
    if (text.startsWith("[]")) {
      return new FieldType(Shape.LIST, text.substring(2));
    }
    return text.startsWith("{}")
        ? new FieldType(Shape.MAP, text.substring(2))
        : new FieldType(Shape.ONE, text);
  }
}
