package io.setkeeper.repository.log;

import io.setkeeper.repository.history.Limit;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bson.BsonTimestamp;

/**
 * An operation in the oplog that removed, overwrote or added data. It contains no value of a
 * document.
 *
 * @param namespace {@code database.collection}, or {@code database.*} for a whole database
 * @param first the timestamp of its first oplog entry
 * @param last the timestamp of its last one
 * @param count the number of documents, or of a time series' buckets; 0 if the type has none
 * @param detail see {@link EventType}; otherwise empty
 * @param delivery how the writes of a burst were sent; empty for other events
 * @param fields the fields that a sample of its updates has changed
 */
public record OplogEvent(
    EventType type,
    String namespace,
    BsonTimestamp first,
    BsonTimestamp last,
    long count,
    String detail,
    Origin origin,
    Optional<Delivery> delivery,
    List<String> fields) {
  /** The most fields that an event names. */
  static final int MOST_FIELDS = 12;

  /** The detail of deletes in a capped collection. It is part of {@link LogProtocol}. */
  public static final String CAPPED = "capped";

  /** By their start. The drop of a database follows those of its time series. */
  static final Comparator<OplogEvent> ORDER =
      Comparator.comparing(OplogEvent::first)
          .thenComparing(it -> it.type() == EventType.DROP_DATABASE);

  public OplogEvent {
    fields = fields.stream().distinct().limit(MOST_FIELDS).toList();
  }

  /** An event that is no burst. */
  public OplogEvent(
      EventType type,
      String namespace,
      BsonTimestamp first,
      BsonTimestamp last,
      long count,
      String detail,
      Origin origin) {
    this(type, namespace, first, last, count, detail, origin, Optional.empty(), List.of());
  }

  /**
   * How a client has sent a write, which tells an accident from the application's traffic. The
   * names are part of {@link LogProtocol} and of an {@link EventId}.
   */
  public enum Delivery {
    /** Not retryable, as {@code updateMany} and {@code deleteMany}. */
    PLAIN,
    /** In a transaction or a batch of inserts with many documents. */
    BATCH,
    /** As a retryable write, or in a small transaction. */
    SINGLE
  }

  /** What happened. The names are part of {@link LogProtocol}. */
  public enum EventType {
    DROP,
    DROP_DATABASE,
    DROP_VIEW,
    DROP_TIME_SERIES,
    /** The detail is the index's specification, as JSON. */
    DROP_INDEX,
    /** The detail is the new namespace. */
    RENAME,
    /** The detail is the namespace that was renamed to this one, or a command such as $out. */
    REPLACE,
    /**
     * The detail is {@link OplogEvent#CAPPED}, the namespace of the files of GridFS chunks, or
     * empty.
     */
    DELETE,
    /** The count includes the buckets that lost only some of their measurements. */
    DELETE_BUCKETS,
    UPDATE,
    /** Only found on request. */
    INSERT,
    /** The lifetime of a sharded cluster's DDL coordinator. The detail is its operation type. */
    COORDINATOR
  }

  /** Who caused it, as far as the oplog shows. The names are part of {@link LogProtocol}. */
  public enum Origin {
    CLIENT,
    /** Routine work, such as that of a TTL index, a periodic job or a busy application. */
    ROUTINE,
    /** Too few writes for a burst, which may belong to one on other shards. */
    MINOR,
    /** The sharded cluster itself. Only {@link ShardEvents} uses such events. */
    CLUSTER
  }

  /** The target of a restore that has nothing of this event. */
  public Limit before() {
    return Limit.before(
        Integer.toUnsignedLong(first.getTime()), Integer.toUnsignedLong(first.getInc()));
  }

  /** The name of its type in text and JSON, such as {@code drop-index}. */
  public String label() {
    return EventId.label(type);
  }

  /** The second in which it began. */
  public Instant time() {
    return second(first);
  }

  /** The second in which it ended. */
  public Instant end() {
    return second(last);
  }

  public String database() {
    return Namespaces.database(namespace);
  }

  public String collection() {
    return Namespaces.collection(namespace);
  }

  /** If it deleted GridFS chunks, the namespace of their files. */
  public Optional<String> gridFsFiles() {
    // An older backup process, or a shard without the files, reports no detail.
    return type == EventType.DELETE && collection().equals("fs.chunks")
        ? Optional.of(database() + ".fs.files")
        : Optional.of(detail).filter(it -> type == EventType.DELETE && it.endsWith(".files"));
  }

  /** This event, extended by the time and the documents of another part of the same operation. */
  OplogEvent plus(OplogEvent part) {
    return new OplogEvent(
        type,
        namespace,
        first.compareTo(part.first) <= 0 ? first : part.first,
        last.compareTo(part.last) >= 0 ? last : part.last,
        count + part.count,
        detail.isEmpty() ? part.detail : detail,
        part.origin == Origin.CLIENT || origin == Origin.MINOR ? part.origin : origin,
        delivery,
        Stream.concat(fields.stream(), part.fields.stream()).toList());
  }

  OplogEvent withDetail(String other) {
    return new OplogEvent(type, namespace, first, last, count, other, origin, delivery, fields);
  }

  OplogEvent by(Origin other) {
    return new OplogEvent(type, namespace, first, last, count, detail, other, delivery, fields);
  }

  public static Instant second(BsonTimestamp timestamp) {
    return Instant.ofEpochSecond(Integer.toUnsignedLong(timestamp.getTime()));
  }
}
