package io.setkeeper.backup.collection;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.model.Filters;
import io.setkeeper.repository.collection.CatalogReader;
import io.setkeeper.repository.collection.CollectionInfo;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.LiveDeployment;
import io.setkeeper.system.ProgressLines;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.RawBsonDocument;

/**
 * The copy of one collection's documents into the running deployment. It only inserts, keeps the
 * documents' bytes, and holds one batch in memory.
 */
final class DocumentCopy {
  static final String ID_INDEX = "_id_";

  private static final int BATCH_BYTES = 4 << 20;
  private static final int BATCH_DOCUMENTS = 5_000;

  private static final int DUPLICATE_KEY = 11000;
  private static final Pattern INDEX = Pattern.compile(" index: (.+?) (?:dup key|collation):");

  private final MongoCollection<RawBsonDocument> source;
  private final List<String> shardKey;
  private final LiveDeployment live;
  private final CollectionName target;
  private final boolean onlyMissing;
  private final Map<String, Long> rejected = new TreeMap<>();
  private long read;
  private long inserted;
  private long differing;

  /**
   * The counts of a finished copy.
   *
   * @param differing the documents that the target has with other contents
   * @param rejected the documents that were not inserted, by the unique index that rejected them
   */
  record Counts(long read, long inserted, long differing, Map<String, Long> rejected) {}

  DocumentCopy(
      CatalogReader restored,
      CollectionInfo source,
      LiveDeployment live,
      CollectionName target,
      boolean onlyMissing) {
    this.source = restored.documents(source.name());
    this.shardKey = source.shardKeyWithoutId();
    this.live = live;
    this.target = target;
    this.onlyMissing = onlyMissing;
  }

  /** Copies in natural order, which matters for a capped collection. */
  Counts run(Consumer<String> out) throws InterruptedException {
    long total = source.estimatedDocumentCount();
    ProgressLines progress = new ProgressLines(out);
    List<RawBsonDocument> batch = new ArrayList<>();
    long bytes = 0;
    try (MongoCursor<RawBsonDocument> cursor =
        source.find().batchSize(BATCH_DOCUMENTS).noCursorTimeout(true).cursor()) {
      while (cursor.hasNext()) {
        RawBsonDocument document = cursor.next();
        int size = document.getByteBuffer().remaining();
        if (bytes + size > BATCH_BYTES || batch.size() == BATCH_DOCUMENTS) {
          copy(batch);
          batch.clear();
          bytes = 0;
          progress.tell(() -> progress(Math.max(total, read + 1)));
        }
        batch.add(document);
        bytes += size;
      }
    }
    copy(batch);
    return new Counts(read, inserted, differing, rejected);
  }

  private String progress(long total) {
    String done = onlyMissing ? "checked" : "copied";
    return "%s: %s %d of %d documents (%d%%)"
        .formatted(source.getNamespace(), done, read, total, 100 * read / total);
  }

  private void copy(List<RawBsonDocument> batch) throws InterruptedException {
    read += batch.size();
    List<RawBsonDocument> absent = onlyMissing ? absent(batch) : batch;
    if (absent.isEmpty()) {
      return;
    }
    AtomicInteger attempts = new AtomicInteger();
    List<BsonDocument> duplicates =
        live.retry(_ -> {
          attempts.incrementAndGet();
          return insert(absent);
        });
    inserted += absent.size() - duplicates.size();
    for (BsonDocument error : duplicates) {
      String index =
          INDEX
              .matcher(error.getString("errmsg", new BsonString("")).getValue())
              .results()
              .map(it -> it.group(1))
              .findFirst()
              .orElse("");
      RawBsonDocument document = absent.get(error.getNumber("index").intValue());
      if (!(index.equals(ID_INDEX) && shardKey.isEmpty()) && !isPresent(document)) {
        rejected.merge(index, 1L, Long::sum);
      } else if (attempts.get() > 1) {
        // The reply to the attempt that inserted it was lost.
        inserted++;
      } else {
        differing++;
      }
    }
    live.awaitSecondaries();
  }

  /**
   * Returns the documents to insert, and counts those that differ. The index on {@code _id} is not
   * enough: a document may be on another shard by now.
   */
  private List<RawBsonDocument> absent(List<RawBsonDocument> batch) throws InterruptedException {
    Map<DocumentKey, RawBsonDocument> wanted = new LinkedHashMap<>();
    batch.forEach(it -> wanted.put(key(it), it));
    Map<DocumentKey, Boolean> current = live.retry(it -> compare(it.documents(target), wanted));
    Map<ByteBuffer, List<DocumentKey>> byId =
        current.keySet().stream().collect(Collectors.groupingBy(DocumentKey::id));
    Map<DocumentKey, RawBsonDocument> doubtful = new HashMap<>(wanted);
    doubtful.keySet().removeIf(it -> current.containsKey(it) || !byId.containsKey(it.id()));
    Set<DocumentKey> past = compare(source, doubtful).keySet();
    List<RawBsonDocument> absent = new ArrayList<>();
    wanted.forEach((key, document) -> {
      if (key.isMissing(byId.getOrDefault(key.id(), List.of()), past)) {
        absent.add(document);
      } else if (!current.getOrDefault(key, false)) {
        differing++;
      }
    });
    return absent;
  }

  /**
   * MongoDB compares the {@code _id} here, so it may have another numeric type, or another case.
   */
  private boolean isPresent(RawBsonDocument document) throws InterruptedException {
    DocumentKey key = key(document);
    return live.retry(it -> compare(it.documents(target), Map.of(key, document))).keySet().stream()
        .anyMatch(it -> it.shardKey().equals(key.shardKey()));
  }

  /** For each document that has the {@code _id} of a wanted one, whether it has its bytes too. */
  private Map<DocumentKey, Boolean> compare(
      MongoCollection<RawBsonDocument> collection, Map<DocumentKey, RawBsonDocument> wanted) {
    Map<DocumentKey, Boolean> found = new HashMap<>();
    if (!wanted.isEmpty()) {
      collection
          .find(Filters.in("_id", wanted.values().stream().map(it -> it.get("_id")).toList()))
          .batchSize(2 * BATCH_DOCUMENTS)
          .forEach(it -> {
            DocumentKey key = key(it);
            RawBsonDocument other = wanted.get(key);
            found.put(
                key,
                other != null && other.getByteBuffer().asNIO().equals(it.getByteBuffer().asNIO()));
          });
    }
    return found;
  }

  private DocumentKey key(RawBsonDocument document) {
    return DocumentKey.of(document, shardKey);
  }

  /** Inserts the documents, and returns the duplicate key errors. */
  private List<BsonDocument> insert(List<RawBsonDocument> documents) {
    List<BsonDocument> errors = live.writeAll("insert", target, documents, false);
    for (BsonDocument error : errors) {
      if (error.getNumber("code").intValue() != DUPLICATE_KEY) {
        throw LiveDeployment.failure(error);
      }
    }
    return errors;
  }
}
