package io.setkeeper.repository.log;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.bson.BsonDocument;
import org.bson.BsonNumber;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;

/** An oplog entry, or an operation within {@code applyOps}, in a buffer that its reader reuses. */
final class RawEntry {
  private static final long OP = RawFields.key("op");
  private static final long NS = RawFields.key("ns");
  private static final long O = RawFields.key("o");
  private static final long TS = RawFields.key("ts");
  private static final long WALL = RawFields.key("wall");
  private static final long TXN_NUMBER = RawFields.key("txnNumber");
  private static final long PREV_OP_TIME = RawFields.key("prevOpTime");
  private static final long FROM_MIGRATE = RawFields.key("fromMigrate");
  private static final long IS_TIME_SERIES = RawFields.key("isTimeseries");

  private final byte[] bytes;
  private final int offset;
  private char operation;
  private int namespace;
  private int object;
  private int previous;
  private long timestamp;
  private long millis;
  private boolean hasTxnNumber;
  private boolean isFromMigration;
  private boolean isTimeSeries;

  RawEntry(byte[] bytes, int offset) {
    this.bytes = bytes;
    this.offset = offset;
    for (RawFields field = new RawFields(bytes, offset); field.next(); ) {
      int at = field.value();
      long name = field.name();
      if (name == OP) {
        operation = (char) bytes[at + Integer.BYTES];
      } else if (name == NS) {
        namespace = at;
      } else if (name == O) {
        object = at;
      } else if (name == TS) {
        timestamp = RawFields.int64(bytes, at);
      } else if (name == WALL) {
        millis = RawFields.int64(bytes, at);
      } else if (name == TXN_NUMBER) {
        hasTxnNumber = true;
      } else if (name == PREV_OP_TIME) {
        previous = at;
      } else if (name == FROM_MIGRATE) {
        isFromMigration = bytes[at] == 1;
      } else if (name == IS_TIME_SERIES) {
        isTimeSeries = bytes[at] == 1;
      }
    }
  }

  /** {@code i}, {@code u}, {@code d}, {@code c} for a command, or {@code n} for a no-op. */
  char operation() {
    return operation;
  }

  String namespace() {
    return new String(
        bytes,
        namespace + Integer.BYTES,
        RawFields.int32(bytes, namespace) - 1,
        StandardCharsets.UTF_8);
  }

  /**
   * The name of a collection that it concerns. From MongoDB 9.0 on, a time series stores its
   * buckets under its own name, and its entries have a flag. It gets the former name of its buckets
   * here.
   */
  String stored(String collection) {
    return isTimeSeries ? Namespaces.buckets(collection) : collection;
  }

  boolean isIn(String asciiNamespace) {
    return RawFields.int32(bytes, namespace) - 1 == asciiNamespace.length()
        && RawFields.has(bytes, namespace + Integer.BYTES, asciiNamespace);
  }

  /**
   * Whether it writes to a time series. It decodes nothing, because it is asked of every insert.
   */
  boolean isInBuckets() {
    int at = namespace + Integer.BYTES;
    while (bytes[at] != '.' && bytes[at] != 0) {
      at++;
    }
    return isTimeSeries || (bytes[at] == '.' && RawFields.has(bytes, at + 1, Namespaces.BUCKETS));
  }

  /** The format of the bucket that it inserts or replaces; 0 if it has only a difference. */
  int bucketVersion() {
    return has("control")
            && document().getDocument("o").get("control") instanceof BsonDocument control
            && control.get("version") instanceof BsonNumber version
        ? version.intValue()
        : 0;
  }

  /** The size of the document that it inserts. */
  int insertedBytes() {
    return RawFields.int32(bytes, object);
  }

  BsonTimestamp timestamp() {
    return new BsonTimestamp(timestamp);
  }

  /**
   * The time in milliseconds since 1970. It is the primary's clock, but within the timestamp's
   * second, which never goes back.
   */
  long millis() {
    long second = (timestamp >>> 32) * 1000;
    return Math.clamp(millis, second, second + 999);
  }

  /** Whether it is a retryable write, or belongs to a transaction. */
  boolean hasTxnNumber() {
    return hasTxnNumber;
  }

  boolean isFromMigration() {
    return isFromMigration;
  }

  /** The timestamp of the transaction's previous entry; 0 if there is none. */
  BsonTimestamp previous() {
    int at = previous == 0 ? 0 : find(previous, "ts");
    return new BsonTimestamp(at == 0 ? 0 : RawFields.int64(bytes, at));
  }

  /** Whether its command has a field. */
  boolean has(String field) {
    return find(object, field) != 0;
  }

  /** Passes on the operations of an {@code applyOps} command. */
  void forEachOperation(Consumer<RawEntry> action) {
    for (RawFields item = new RawFields(bytes, find(object, "applyOps")); item.next(); ) {
      action.accept(new RawEntry(bytes, item.value()));
    }
  }

  /** The paths that it changes, if it is an update. */
  List<String> changedFields() {
    return operation == 'u'
        ? UpdateDiff.fields(new RawBsonDocument(bytes, object, RawFields.int32(bytes, object)))
        : List.of();
  }

  /** The whole entry, which is slower to read. */
  BsonDocument document() {
    return new RawBsonDocument(bytes, offset, RawFields.int32(bytes, offset));
  }

  private int find(int document, String name) {
    long key = RawFields.key(name);
    for (RawFields field = new RawFields(bytes, document); field.next(); ) {
      if (field.name() == key) {
        return field.value();
      }
    }
    return 0;
  }
}
