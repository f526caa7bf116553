package io.setkeeper.repository.undo;

import com.mongodb.client.model.Aggregates;
import com.mongodb.client.model.Filters;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.LiveDeployment;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent.EventType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bson.BsonDocument;
import org.bson.BsonNumber;
import org.bson.BsonValue;
import org.bson.conversions.Bson;

/**
 * The GridFS files that an undo leaves alone, because a file is reverted whole or not at all. For
 * an event outside a bucket, there are none.
 */
final class HeldFiles {
  private final EventId event;
  private final List<CollectionName> bucket;
  private final Set<BsonValue> files = new HashSet<>();

  HeldFiles(EventId event) {
    this.event = event;
    this.bucket = GridFs.collections(event);
  }

  /** Holds the file of a document that has a conflict. */
  void addFileOf(Histories each, Reversal document) {
    fileOf(each, document).ifPresent(files::add);
  }

  /** Holds those deleted files of a batch whose chunks are not all in the running collection. */
  void addIncomplete(Histories each, List<Reversal> batch, LiveDeployment live)
      throws InterruptedException {
    if (!isBucket()
        || event.type() != EventType.DELETE
        || !each.collection().equals(bucket.getFirst())) {
      return;
    }
    List<BsonDocument> deleted =
        batch.stream()
            .flatMap(it -> it.verdicts().stream())
            .filter(it -> it.current().isEmpty())
            .flatMap(it -> it.target().stream())
            .map(BsonValue::asDocument)
            .toList();
    Map<BsonValue, Long> chunks = countChunks(deleted, live);
    for (BsonDocument file : deleted) {
      if (file.get("length") instanceof BsonNumber length
          && file.get("chunkSize") instanceof BsonNumber size
          && size.longValue() > 0
          && chunks.getOrDefault(file.get("_id"), 0L)
              < Math.ceilDiv(length.longValue(), size.longValue())) {
        files.add(file.get("_id"));
      }
    }
  }

  /** Whether a document is a part of a held file. */
  boolean has(Histories each, Reversal document) {
    return !files.isEmpty() && fileOf(each, document).filter(files::contains).isPresent();
  }

  private Map<BsonValue, Long> countChunks(List<BsonDocument> of, LiveDeployment live)
      throws InterruptedException {
    List<Bson> count =
        List.of(
            Aggregates.match(Filters.in("files_id", of.stream().map(it -> it.get("_id")).toList())),
            Aggregates.sortByCount("$files_id"));
    Map<BsonValue, Long> found = new HashMap<>();
    live.retry(it -> it.documents(bucket.getLast()).aggregate(count).into(new ArrayList<>()))
        .forEach(it -> found.put(it.get("_id"), it.getNumber("count").longValue()));
    return found;
  }

  private Optional<BsonValue> fileOf(Histories each, Reversal document) {
    return each.of(document.id()).stream()
        .filter(it -> isBucket() && it.type() == EventType.INSERT)
        .findFirst()
        .flatMap(it -> GridFs.fileOf(it.collection(), it.body()));
  }

  private boolean isBucket() {
    return bucket.size() > 1;
  }
}
