package io.setkeeper.repository.undo;

import io.setkeeper.repository.collection.CollectionName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.bson.BsonValue;

/**
 * The writes to an event's documents in one collection, up to the present. They are divided into
 * files by their {@code _id}, and one of those parts is in memory at a time.
 */
final class Histories implements AutoCloseable {
  private final List<WriteFile> parts = new ArrayList<>();
  private final IdFilter touched = new IdFilter();
  private final Map<BsonValue, List<DocumentWrite>> loaded = new HashMap<>();
  private final CollectionName collection;

  Histories(CollectionName collection, Path directory, int count) throws IOException {
    this.collection = collection;
    for (int i = 0; i < count; i++) {
      parts.add(new WriteFile(Files.createTempFile(directory, "part-", "")));
    }
  }

  CollectionName collection() {
    return collection;
  }

  int parts() {
    return parts.size();
  }

  /** Adds a write of the {@link Evidence}. */
  void add(DocumentWrite write) {
    BsonValue id = write.id();
    touched.add(id);
    parts.get(IdFilter.hash(id) % parts.size()).add(write);
  }

  /** Adds a newer write, if it is to one of the documents. */
  void addNewer(DocumentWrite write) {
    BsonValue id = write.id();
    if (touched.mayContain(id)) {
      add(write);
      List<DocumentWrite> inMemory = loaded.get(id);
      if (inMemory != null) {
        inMemory.add(write);
      }
    }
  }

  /**
   * Loads a part, and returns the {@code _id}s of the event's documents in it. The last one that
   * the event has written comes first, so a unique index sees only keys that it has seen together.
   */
  List<BsonValue> load(int part) throws IOException, InterruptedException {
    loaded.clear();
    SequencedSet<BsonValue> ids = new LinkedHashSet<>();
    parts
        .get(part)
        .forEach(write -> {
          BsonValue id = write.id();
          loaded.computeIfAbsent(id, _ -> new ArrayList<>(3)).add(write);
          if (write.isAccident()) {
            ids.addFirst(id);
          }
        });
    return List.copyOf(ids);
  }

  /** The writes to the documents with an {@code _id} of the loaded part. */
  List<DocumentWrite> of(BsonValue id) {
    return loaded.getOrDefault(id, List.of());
  }

  @Override
  public void close() throws IOException {
    for (WriteFile part : parts) {
      part.close();
    }
  }
}
