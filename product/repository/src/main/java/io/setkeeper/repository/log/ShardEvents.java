package io.setkeeper.repository.log;

import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.repository.log.OplogEvent.Origin;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bson.BsonTimestamp;

/**
 * The merge of the shards' events into those of their sharded cluster. Pure.
 *
 * <p>Timestamps are cluster times, so a restore of all parts to one timestamp has no effect without
 * its cause. But a drop or a rename begins when the database's primary shard stores the document of
 * a DDL coordinator, and a restored cluster that has this document finishes the operation. So the
 * event begins there, and not at the first shard's drop.
 */
public final class ShardEvents {
  /** The coordinators whose drops and renames remove data. The others move it. */
  private static final Pattern DESTRUCTIVE = Pattern.compile("drop|rename|convertToCapped");

  private static final Set<EventType> WRITES =
      Set.of(EventType.DELETE, EventType.DELETE_BUCKETS, EventType.UPDATE, EventType.INSERT);

  /** What the parts of one operation have in common. */
  private record Key(
      EventType type,
      String namespace,
      String index,
      Optional<OplogEvent.Delivery> delivery,
      Optional<BsonTimestamp> coordinator) {}

  private ShardEvents() {}

  /**
   * The cluster's events, in the order of their start.
   *
   * @param minimum the fewest documents in a burst, on all shards together
   */
  public static List<OplogEvent> merge(List<OplogEvent> ofShards, long minimum) {
    List<OplogEvent> running = new ArrayList<>();
    Map<Key, OplogEvent> open = new LinkedHashMap<>();
    List<OplogEvent> merged = new ArrayList<>();
    for (OplogEvent event : sorted(ofShards.stream())) {
      if (event.type() == EventType.COORDINATOR) {
        running.add(event);
        continue;
      }
      running.removeIf(it -> it.last().compareTo(event.first()) < 0);
      Optional<OplogEvent> coordinator =
          running.stream().filter(it -> coordinates(it, event)).findFirst();
      if (coordinator.isPresent()
          ? !DESTRUCTIVE.matcher(coordinator.get().detail()).lookingAt()
          : event.origin() == Origin.CLUSTER) {
        continue;
      }
      OplogEvent part = coordinator.map(it -> partOf(it, event)).orElse(event);
      Key key =
          new Key(
              part.type(),
              part.namespace(),
              part.type() == EventType.DROP_INDEX ? part.detail() : "",
              part.delivery(),
              coordinator.map(OplogEvent::first));
      OplogEvent earlier = open.get(key);
      if (earlier != null && !continues(earlier, part)) {
        merged.add(earlier);
        open.remove(key);
      }
      open.merge(key, part, OplogEvent::plus);
    }
    return sorted(
        Stream.concat(merged.stream(), open.values().stream())
            .filter(it -> it.origin() != Origin.MINOR || it.count() >= minimum)
            .map(it -> it.origin() == Origin.MINOR ? it.by(Origin.CLIENT) : it));
  }

  /**
   * A router sends a command to all shards at once, so a few much earlier writes are not its own.
   */
  private static boolean continues(OplogEvent earlier, OplogEvent part) {
    Instant until = earlier.origin() == Origin.MINOR ? earlier.time() : earlier.end();
    return !until.plusMillis(BurstDetector.PAUSE).isBefore(part.time());
  }

  private static boolean coordinates(OplogEvent coordinator, OplogEvent event) {
    return !WRITES.contains(event.type())
        && (coordinator.namespace().equals(event.namespace())
            || coordinator.namespace().equals(event.database() + ".*"));
  }

  private static OplogEvent partOf(OplogEvent coordinator, OplogEvent event) {
    EventType type = event.type();
    if (type == EventType.DROP && coordinator.detail().startsWith("dropDatabase")) {
      type = EventType.DROP_DATABASE;
    } else if (type == EventType.DROP && coordinator.detail().startsWith("rename")) {
      // A shard that has nothing of the renamed collection only drops the replaced one.
      type = EventType.REPLACE;
    }
    return new OplogEvent(
        type,
        type == EventType.DROP_DATABASE ? event.database() + ".*" : event.namespace(),
        coordinator.first(),
        event.last(),
        event.count(),
        event.detail(),
        Origin.CLIENT);
  }

  private static List<OplogEvent> sorted(Stream<OplogEvent> events) {
    return events.sorted(OplogEvent.ORDER).toList();
  }
}
