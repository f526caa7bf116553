package io.setkeeper.sandbox.api.schema;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** A writer of protocol buffer messages, with only the features that the OpenAPI document needs. */
final class Protobuf {
  private static final int BYTES = 2;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  /** Adds a text field. */
  Protobuf text(int field, String value) {
    return bytes(field, value.getBytes(StandardCharsets.UTF_8));
  }

  /** Adds a field that contains a message. */
  Protobuf message(int field, Protobuf value) {
    return bytes(field, value.toBytes());
  }

  private Protobuf bytes(int field, byte[] value) {
    number((long) field << 3 | BYTES);
    number(value.length);
    out.writeBytes(value);
    return this;
  }

  private void number(long value) {
    long rest = value;
    while (rest > 0x7f) {
      out.write((int) ((rest & 0x7f) | 0x80));
      rest >>>= 7;
    }
    out.write((int) rest);
  }

  byte[] toBytes() {
    return out.toByteArray();
  }
}
