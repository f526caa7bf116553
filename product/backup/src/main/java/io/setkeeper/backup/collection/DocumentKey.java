package io.setkeeper.backup.collection;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonNull;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/**
 * What identifies a document. An {@code _id} is unique only within a shard, so the shard key's
 * values belong to it. Pure.
 *
 * <p>Both are bytes: unlike MongoDB, {@link BsonDocument#equals} ignores the order of fields.
 */
record DocumentKey(ByteBuffer id, ByteBuffer shardKey) {
  private static final BsonDocumentCodec CODEC = new BsonDocumentCodec();
  private static final ByteBuffer NONE = ByteBuffer.allocate(0);

  static DocumentKey of(BsonDocument document, List<String> shardKeyFields) {
    return new DocumentKey(
        bytes(valueAt(document, "_id")),
        shardKeyFields.isEmpty()
            ? NONE
            : bytes(
                new BsonArray(shardKeyFields.stream().map(it -> valueAt(document, it)).toList())));
  }

  /**
   * Whether this document of the target time is certainly gone. A live one with a shard key that
   * none had then may be this one after an update, which an insert would duplicate.
   *
   * @param live the current documents with its {@code _id}
   * @param past documents of the target time, including all with its {@code _id}
   */
  boolean isMissing(List<DocumentKey> live, Set<DocumentKey> past) {
    return !live.contains(this) && past.containsAll(live);
  }

  /** MongoDB treats a missing field of a shard key as null. */
  private static BsonValue valueAt(BsonDocument document, String path) {
    BsonValue value = document;
    for (String field : path.split("\\.", -1)) {
      value = value.isDocument() ? value.asDocument().get(field, BsonNull.VALUE) : BsonNull.VALUE;
    }
    return value;
  }

  /** The encoder's buffer has at least 1 KiB, so only its used part is kept. */
  private static ByteBuffer bytes(BsonValue value) {
    ByteBuffer encoded =
        new RawBsonDocument(new BsonDocument("", value), CODEC).getByteBuffer().asNIO();
    return ByteBuffer.allocate(encoded.remaining()).put(encoded).flip();
  }
}
