package io.setkeeper.repository.log;

import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.log.OplogEvent.Delivery;
import io.setkeeper.repository.log.OplogEvent.EventType;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bson.BsonTimestamp;

/**
 * The name of an event, which {@code backup log} prints and {@code undo} takes. Pure.
 *
 * <p>The name of a burst says which oplog entries belong to it, so it means the same whenever it is
 * used: {@code update:1797516188,12-1797516191,340:shop.orders}. Unless they were plain writes, the
 * type has their delivery and the fewest documents in a batch: {@code update/batch10:…}. Other
 * events have only their start: {@code drop:1797517241,3:shop.carts}.
 *
 * @param burst present if the event's documents can be reverted one by one
 */
public record EventId(
    EventType type, CollectionName collection, BsonTimestamp first, Optional<Burst> burst) {
  private static final Set<EventType> REVERTIBLE =
      Set.of(EventType.DELETE, EventType.UPDATE, EventType.INSERT);

  private static final Pattern FORM =
      Pattern.compile(
          "(?<type>[a-z-]+)(?:/(?<delivery>batch|single)(?<minimum>[1-9][0-9]{0,8}))?"
              + ":(?<first>[1-9][0-9]{0,9},[1-9][0-9]{0,8})(?:-(?<last>[0-9]{1,10},[0-9]{1,9}))?"
              + ":(?<collection>.+)");

  /**
   * The writes of a burst.
   *
   * @param minimum the fewest documents in a batch
   */
  public record Burst(BsonTimestamp last, Delivery delivery, int minimum) {
    public static Burst plain(BsonTimestamp last) {
      return new Burst(last, Delivery.PLAIN, 1);
    }
  }

  /**
   * The name of an event; empty if its namespace is no valid argument.
   *
   * @param namespace the event's, or one collection of a dropped database
   * @param minimum that of the search
   */
  public static Optional<EventId> of(OplogEvent event, String namespace, int minimum) {
    boolean isRevertible =
        REVERTIBLE.contains(event.type()) && !event.detail().equals(OplogEvent.CAPPED);
    Optional<Burst> burst =
        event
            .delivery()
            .filter(_ -> isRevertible)
            .map(it -> new Burst(event.last(), it, it == Delivery.PLAIN ? 1 : minimum));
    return CollectionName.parse(namespace)
        .filter(it -> !it.isWildcard() || event.type() == EventType.DROP_DATABASE)
        .map(it -> new EventId(event.type(), it, event.first(), burst));
  }

  /** Parses the result of {@link #toString}; empty for any other text. */
  public static Optional<EventId> parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    Optional<EventType> type =
        Stream.of(EventType.values()).filter(it -> label(it).equals(parts.group("type"))).findAny();
    Optional<CollectionName> collection = CollectionName.parse(parts.group("collection"));
    if (type.isEmpty() || collection.isEmpty()) {
      return Optional.empty();
    }
    EventId id =
        new EventId(type.get(), collection.get(), timestamp(parts.group("first")), burst(parts));
    return id.isValid() && id.toString().equals(text) ? Optional.of(id) : Optional.empty();
  }

  private static Optional<Burst> burst(Matcher parts) {
    if (parts.group("last") == null) {
      return Optional.empty();
    }
    BsonTimestamp last = timestamp(parts.group("last"));
    String delivery = parts.group("delivery");
    return Optional.of(
        delivery == null
            ? Burst.plain(last)
            : new Burst(
                last,
                Delivery.valueOf(delivery.toUpperCase(Locale.ROOT)),
                Integer.parseInt(parts.group("minimum"))));
  }

  private boolean isValid() {
    return burst.isEmpty()
        || (REVERTIBLE.contains(type)
            && !collection.isWildcard()
            && !collection.isInternal()
            && first.compareTo(burst.get().last()) <= 0);
  }

  private static BsonTimestamp timestamp(String text) {
    String[] parts = text.split(",", 2);
    return new BsonTimestamp((int) Long.parseLong(parts[0]), Integer.parseInt(parts[1]));
  }

  private static String text(BsonTimestamp timestamp) {
    return Integer.toUnsignedString(timestamp.getTime()) + "," + timestamp.getInc();
  }

  static String label(EventType type) {
    return type.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The event, as far as its name describes it. */
  public OplogEvent event() {
    BsonTimestamp last = burst.map(Burst::last).orElse(first);
    return new OplogEvent(
        type, collection.toString(), first, last, 0, "", OplogEvent.Origin.CLIENT);
  }

  @Override
  public String toString() {
    String delivery =
        burst
            .filter(it -> it.delivery() != Delivery.PLAIN)
            .map(it -> "/" + it.delivery().name().toLowerCase(Locale.ROOT) + it.minimum())
            .orElse("");
    String end = burst.map(it -> "-" + text(it.last())).orElse("");
    return "%s%s:%s%s:%s".formatted(label(type), delivery, text(first), end, collection);
  }
}
