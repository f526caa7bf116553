package io.setkeeper.repository.undo;

import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent;
import io.setkeeper.system.ProgressLines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.bson.BsonMinKey;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;

/** The passes that make an {@link Evidence}. Only the first reads the oplog. */
final class EvidenceCollector {
  private static final int IDS_PER_QUERY = 5_000;

  private final EventId event;
  private final List<CollectionName> collections;
  private final Optional<OldDocuments> old;
  private final WriteFile all;
  private final WriteFile selected;
  private final ProgressLines progress;
  private final Attribution attribution;
  private final GridFs gridFs = new GridFs();

  /**
   * Creates a collector.
   *
   * @param all gets every write to the event's collections
   * @param selected gets the result
   */
  EvidenceCollector(
      EventId event,
      Optional<OldDocuments> old,
      WriteFile all,
      WriteFile selected,
      Consumer<String> out) {
    this.event = event;
    this.collections = GridFs.collections(event);
    this.old = old;
    this.all = all;
    this.selected = selected;
    this.progress = new ProgressLines(out);
    this.attribution = new Attribution(event);
  }

  /** Reads the oplogs, and returns how far. */
  Map<String, BsonTimestamp> read(List<? extends CommittedOplog> oplogs)
      throws InterruptedException {
    if (old.isPresent()) {
      // If the versions have expired, the oplog is long, and would be read in vain.
      old.get().find(event.collection(), List.of(new BsonMinKey()), _ -> {});
    }
    Map<String, BsonTimestamp> positions = new HashMap<>();
    BsonTimestamp from = WriteReader.shifted(event.first(), -WriteReader.LEAD);
    for (CommittedOplog oplog : oplogs) {
      WriteReader reader =
          new WriteReader(
              collections,
              write -> {
                all.add(write);
                attribution.count(write);
                progress.tell(() -> "Read the oplog up to " + OplogEvent.second(write.at()));
              });
      positions.put(oplog.name(), oplog.read(from, event.first(), reader));
    }
    attribution.finish();
    return positions;
  }

  /** Selects the old documents and the writes to them, and returns the doubts. */
  List<String> select() throws IOException, InterruptedException {
    if (collections.size() > 1) {
      CollectionName chunks = collections.getLast();
      findOld(chunks, attribution::isAround, it -> gridFs.addChunk(chunks.collection(), it));
      all.forEach(it -> {
        if (attribution.isAccident(it)) {
          gridFs.addFileOf(it);
        }
      });
    }
    for (CollectionName collection : collections) {
      findOld(
          collection,
          this::isAccident,
          it -> selected.add(DocumentWrite.ofOld(collection.collection(), it)));
    }
    IdFilter touched = new IdFilter();
    all.forEach(it -> {
      if (isAccident(it)) {
        touched.add(it.id());
      }
    });
    Doubts doubts = new Doubts(event, attribution);
    all.forEach(it -> {
      boolean isAccident = isAccident(it);
      if (isAccident) {
        doubts.addAccident(it);
      }
      if (!touched.mayContain(it.id())) {
        doubts.addOther(it);
      } else if (attribution.followsOldVersion(it)) {
        selected.add(it.asAccident(isAccident));
      }
    });
    return doubts.sentences();
  }

  private boolean isAccident(DocumentWrite write) {
    if (attribution.isAccident(write)) {
      return true;
    }
    return collections.size() > 1
        && attribution.isAround(write)
        && attribution.followsOldVersion(write)
        && gridFs.hasFileOf(write);
  }

  private void findOld(
      CollectionName collection, Predicate<DocumentWrite> which, Consumer<RawBsonDocument> to)
      throws IOException, InterruptedException {
    if (old.isEmpty()) {
      return;
    }
    List<BsonValue> ids = new ArrayList<>();
    AtomicLong count = new AtomicLong();
    all.forEach(write -> {
      if (write.collection().equals(collection.collection()) && which.test(write)) {
        ids.add(write.id());
      }
      if (ids.size() == IDS_PER_QUERY) {
        old.get().find(collection, ids, to);
        count.addAndGet(ids.size());
        ids.clear();
        progress.tell(() -> "%s: read %d old documents".formatted(collection, count.get()));
      }
    });
    old.get().find(collection, ids, to);
  }
}
