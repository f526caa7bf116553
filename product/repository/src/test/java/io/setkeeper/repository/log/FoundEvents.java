package io.setkeeper.repository.log;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bson.RawBsonDocument;

/** The events in a real mongod's oplog. */
public final class FoundEvents {
  /** The fewest documents in a burst. It lets few inserts count, which old versions log singly. */
  public static final int MINIMUM = 2;

  private FoundEvents() {}

  public static List<OplogEvent> in(Iterable<RawBsonDocument> entries) {
    List<OplogEvent> events = new ArrayList<>();
    EventFinder finder =
        new EventFinder(new LogQuery(Instant.EPOCH, MINIMUM, true), Set.of(), events::add);
    entries.forEach(it -> finder.accept(new RawEntry(it.getByteBuffer().array(), 0)));
    finder.finish();
    return events;
  }
}
