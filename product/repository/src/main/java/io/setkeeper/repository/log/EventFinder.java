package io.setkeeper.repository.log;

import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.repository.log.OplogEvent.Origin;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.BsonTimestamp;

/**
 * The finder of the events in one replica set's oplog. Pure.
 *
 * <p>An event is held back for about a minute of the oplog's time. That puts bursts in the order of
 * their start, and lets a later entry show that a drop was part of a larger operation.
 */
final class EventFinder {
  private static final String COORDINATORS = "config.system.sharding_ddl_coordinators";
  private static final long HELD_MILLIS = BurstDetector.SUSTAINED + 2 * BurstDetector.PAUSE;

  /** The longest time between two drops of one {@code dropDatabase}. */
  private static final Duration BETWEEN_DROPS = Duration.ofSeconds(2);

  private final List<OplogEvent> held = new ArrayList<>();

  /** For each database, the drops that no other write to it has followed. */
  private final Map<String, List<OplogEvent>> lastDrops = new HashMap<>();

  /** The running DDL coordinators by their ID, with an event for each of their namespaces. */
  private final Map<String, List<OplogEvent>> coordinators = new HashMap<>();

  /** The time series that {@code $out} fills. A rename that replaces its target has no flag. */
  private final Set<String> temporarySeries = new HashSet<>();

  private final WriteCounter writes;
  private final boolean findsInserts;
  private final Consumer<OplogEvent> out;
  private BsonTimestamp at = new BsonTimestamp();
  private long now;

  /**
   * Creates a finder.
   *
   * @param capped the namespaces of capped collections, whose creation may precede the entries
   */
  EventFinder(LogQuery query, Set<String> capped, Consumer<OplogEvent> out) {
    this.writes = new WriteCounter(query.minimum(), held::add);
    this.findsInserts = query.withInserts();
    this.out = out;
    capped.forEach(it -> writes.capped(it, true));
  }

  /** Reads the next entry. */
  void accept(RawEntry entry) {
    int second = at.getTime();
    at = entry.timestamp();
    now = Math.max(now, entry.millis());
    if (at.getTime() != second) {
      writes.tick(now);
      release(Instant.ofEpochMilli(now - HELD_MILLIS));
    }
    boolean isCommand = entry.operation() == 'c';
    if (isCommand && entry.has("applyOps")) {
      writes.begin(entry);
      entry.forEachOperation(it -> operation(it, entry, true));
      writes.end(entry, now);
    } else if (isCommand && (entry.has("commitTransaction") || entry.has("abortTransaction"))) {
      writes.begin(entry);
      writes.end(entry, now);
    } else {
      operation(entry, entry, false);
    }
  }

  /** Reports all events that are left. */
  void finish() {
    writes.finish();
    List.copyOf(coordinators.keySet()).forEach(id -> endCoordinator(id, new BsonTimestamp(-1L)));
    release(Instant.MAX);
  }

  private void release(Instant before) {
    held.sort(OplogEvent.ORDER);
    List<OplogEvent> due = held.stream().takeWhile(it -> it.time().isBefore(before)).toList();
    held.subList(0, due.size()).clear();
    lastDrops.values().removeIf(drops -> drops.getLast().time().isBefore(before));
    due.forEach(out);
  }

  private void operation(RawEntry operation, RawEntry entry, boolean isWithin) {
    char type = operation.operation();
    boolean isFromMigration = operation.isFromMigration() || entry.isFromMigration();
    Origin origin = isFromMigration ? Origin.CLUSTER : Origin.CLIENT;
    if (type == 'c') {
      command(Namespaces.database(operation.namespace()), operation, origin);
    } else if ((type == 'i' || type == 'd') && operation.isIn(COORDINATORS)) {
      coordinator(operation.document().getDocument("o"), type == 'i');
    } else if (type == 'i') {
      writes.insert(operation, entry, now);
      if (findsInserts && !isFromMigration) {
        count(operation, entry, operation.stored(operation.namespace()), isWithin);
      }
      if (!lastDrops.isEmpty()) {
        lastDrops.remove(Namespaces.database(operation.namespace()));
      }
    } else if ((type == 'd' || type == 'u') && !isFromMigration) {
      String namespace = operation.stored(operation.namespace());
      if (!lastDrops.isEmpty()) {
        lastDrops.remove(Namespaces.database(namespace));
      }
      if (type == 'd'
          && namespace.endsWith(Namespaces.VIEWS)
          && Namespaces.collection(namespace).equals(Namespaces.VIEWS)) {
        hold(
            event(
                EventType.DROP_VIEW,
                text(operation.document().getDocument("o"), "_id"),
                0,
                "",
                origin));
      } else {
        count(operation, entry, namespace, isWithin);
      }
    }
  }

  private void count(RawEntry operation, RawEntry entry, String namespace, boolean isWithin) {
    if (isWithin) {
      writes.writeWithin(operation, entry, namespace, now);
    } else {
      writes.write(entry, namespace, now);
    }
  }

  private void command(String database, RawEntry operation, Origin origin) {
    BsonDocument entry = operation.document();
    BsonDocument command = entry.getDocument("o");
    BsonDocument more = entry.getDocument("o2", new BsonDocument());
    long count = Math.max(0, more.getNumber("numRecords", new BsonInt64(0)).longValue());
    String name = command.getFirstKey();
    String namespace = operation.stored(database + "." + text(command, name));
    if (name.equals("create")) {
      writes.capped(namespace, BsonBoolean.TRUE.equals(command.get("capped")));
      if (command.containsKey("timeseries") && Namespaces.isInternal(namespace)) {
        temporarySeries.add(Namespaces.visible(namespace));
      }
    }
    switch (name) {
      case "drop" -> drop(namespace, count, origin);
      case "dropDatabase" -> dropDatabase(database, origin);
      case "renameCollection" -> rename(command, count, origin);
      case "dropIndexes", "deleteIndexes" -> {
        BsonDocument index =
            more.isEmpty()
                ? new BsonDocument("name", new BsonString(text(command, "index")))
                : more;
        // The specification of a time series' index is that for its buckets, so their name stays.
        hold(event(EventType.DROP_INDEX, namespace, 0, index.toJson(), origin));
      }
      default -> lastDrops.remove(database);
    }
  }

  private void drop(String namespace, long count, Origin origin) {
    writes.finish(namespace);
    OplogEvent drop =
        Namespaces.hasBuckets(namespace)
            ? dropTimeSeries(Namespaces.visible(namespace), count, origin)
            : event(
                EventType.DROP,
                namespace,
                Namespaces.isInternal(namespace) ? 0 : count,
                "",
                origin);
    hold(drop);
    List<OplogEvent> drops = lastDrops.computeIfAbsent(drop.database(), _ -> new ArrayList<>());
    if (!drops.isEmpty() && drops.getLast().end().plus(BETWEEN_DROPS).isBefore(drop.time())) {
      drops.clear();
    }
    drops.add(drop);
  }

  /** The view of a time series is dropped before its buckets. */
  private OplogEvent dropTimeSeries(String namespace, long buckets, Origin origin) {
    OplogEvent drop = event(EventType.DROP_TIME_SERIES, namespace, buckets, "", origin);
    Optional<OplogEvent> view =
        held.reversed().stream()
            .filter(it -> it.type() == EventType.DROP_VIEW && it.namespace().equals(namespace))
            .findFirst();
    view.ifPresent(held::remove);
    return view.map(drop::plus).orElse(drop);
  }

  /**
   * The entry follows the drops of the database's collections, so the event begins with those. A
   * time series stays an event of its own, because it is restored in another way.
   */
  private void dropDatabase(String database, Origin origin) {
    List<OplogEvent> drops = lastDrops.remove(database);
    // On a shard, the coordinator shows exactly which drops belong to it.
    if (drops == null
        || origin == Origin.CLUSTER
        || !coordinators.isEmpty()
        || drops.stream().anyMatch(it -> it.origin() == Origin.CLUSTER)) {
      return;
    }
    held.removeAll(Set.copyOf(drops));
    BsonTimestamp first = drops.getFirst().first();
    long count =
        drops.stream().filter(it -> it.type() == EventType.DROP).mapToLong(OplogEvent::count).sum();
    hold(new OplogEvent(EventType.DROP_DATABASE, database + ".*", first, at, count, "", origin));
    drops.stream()
        .filter(it -> it.type() == EventType.DROP_TIME_SERIES)
        .forEach(it ->
            hold(
                new OplogEvent(it.type(), it.namespace(), first, at, it.count(), "", it.origin())));
  }

  private void rename(BsonDocument command, long count, Origin origin) {
    String from = Namespaces.visible(text(command, "renameCollection"));
    String to = text(command, "to");
    boolean isTimeSeries = temporarySeries.remove(from) || Namespaces.hasBuckets(to);
    writes.finish(from);
    writes.finish(to);
    if (command.get("dropTarget", BsonBoolean.FALSE).equals(BsonBoolean.FALSE)) {
      hold(event(EventType.RENAME, from, 0, to, origin));
    } else if (isTimeSeries) {
      source(from)
          .ifPresent(_ ->
              hold(event(EventType.DROP_TIME_SERIES, Namespaces.visible(to), count, "", origin)));
    } else {
      source(from).ifPresent(by -> hold(event(EventType.REPLACE, to, count, by, origin)));
    }
  }

  /** What has replaced a collection; empty if no data is lost, as in resharding. */
  private static Optional<String> source(String renamed) {
    if (!Namespaces.isInternal(renamed)) {
      return Optional.of(renamed);
    }
    return renamed.contains(".agg_out.")
        ? Optional.of("$out")
        : Stream.of("convertToCapped", "renameCollection").filter(renamed::contains).findFirst();
  }

  private void coordinator(BsonDocument state, boolean begins) {
    BsonDocument id = state.getDocument("_id");
    if (!begins) {
      endCoordinator(id.toJson(), at);
      return;
    }
    coordinators.put(
        id.toJson(),
        Stream.of(text(id, "namespace"), text(state, "to"))
            .filter(it -> !it.isEmpty())
            .map(it -> it.contains(".") ? Namespaces.visible(it) : it + ".*")
            .map(it ->
                event(EventType.COORDINATOR, it, 0, text(id, "operationType"), Origin.CLUSTER))
            .toList());
  }

  private void endCoordinator(String id, BsonTimestamp end) {
    coordinators
        .getOrDefault(id, List.of())
        .forEach(it ->
            hold(
                new OplogEvent(
                    it.type(), it.namespace(), it.first(), end, 0, it.detail(), it.origin())));
    coordinators.remove(id);
  }

  private OplogEvent event(
      EventType type, String namespace, long count, String detail, Origin origin) {
    return new OplogEvent(type, namespace, at, at, count, detail, origin);
  }

  private void hold(OplogEvent event) {
    if (!Namespaces.isInternal(event.namespace())) {
      held.add(event);
    }
  }

  private static String text(BsonDocument document, String field) {
    return document.get(field) instanceof BsonString text ? text.getValue() : "";
  }
}
