package io.setkeeper.proxy;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.bson.BsonBinaryReader;
import org.bson.BsonDocument;
import org.bson.BsonType;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/**
 * A top-level element of a BSON document, kept as its original bytes: type, name and value. An
 * element that is not changed is therefore passed on bit for bit.
 */
final class BsonElement {
  private static final int LENGTH_SIZE = Integer.BYTES;
  private static final BsonDocumentCodec CODEC = new BsonDocumentCodec();

  private final String name;
  private final byte[] bytes;

  private BsonElement(String name, byte[] bytes) {
    this.name = name;
    this.bytes = bytes;
  }

  static BsonElement of(String name, BsonValue value) {
    byte[] document = bytesOf(new BsonDocument(name, value));
    return new BsonElement(name, Arrays.copyOfRange(document, LENGTH_SIZE, document.length - 1));
  }

  String name() {
    return name;
  }

  BsonValue value() {
    BsonValue value = new RawBsonDocument(join(List.of(this))).decode(CODEC).get(name);
    if (value == null) {
      throw new IllegalStateException("BSON element without a value: " + name);
    }
    return value;
  }

  /**
   * Splits a document into its top-level elements.
   *
   * @throws RuntimeException of several kinds if the bytes are not BSON
   */
  static List<BsonElement> split(byte[] document) {
    List<BsonElement> elements = new ArrayList<>();
    try (BsonBinaryReader reader = new BsonBinaryReader(ByteBuffer.wrap(document))) {
      reader.readStartDocument();
      int start = reader.getBsonInput().getPosition();
      while (reader.readBsonType() != BsonType.END_OF_DOCUMENT) {
        String name = reader.readName();
        reader.skipValue();
        int end = reader.getBsonInput().getPosition();
        elements.add(new BsonElement(name, Arrays.copyOfRange(document, start, end)));
        start = end;
      }
      reader.readEndDocument();
    }
    return elements;
  }

  /** Builds a document from these elements. */
  static byte[] join(List<BsonElement> elements) {
    int length = LENGTH_SIZE + 1 + elements.stream().mapToInt(e -> e.bytes.length).sum();
    ByteBuffer document = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    document.putInt(length);
    elements.forEach(element -> document.put(element.bytes));
    return document.put((byte) 0).array();
  }

  private static byte[] bytesOf(BsonDocument document) {
    var buffer = new RawBsonDocument(document, CODEC).getByteBuffer();
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return bytes;
  }
}
