package io.setkeeper.repository.undo;

import io.setkeeper.repository.collection.CollectionName;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;

/** The file with a line of Extended JSON for each conflict. A missing value has no field. */
final class ConflictFile implements AutoCloseable {
  private static final JsonWriterSettings WITH_TYPES =
      JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build();

  private final BufferedWriter out;

  ConflictFile(Path file) throws IOException {
    this.out = Files.newBufferedWriter(file);
  }

  void add(CollectionName collection, BsonValue id, DocumentVerdict verdict) throws IOException {
    for (Conflict conflict : verdict.conflicts()) {
      BsonDocument line =
          new BsonDocument("collection", new BsonString(collection.toString()))
              .append("_id", id)
              .append("cause", new BsonString(conflict.cause().label()));
      if (!conflict.path().equals(FieldPath.ROOT)) {
        line.append("field", new BsonString(conflict.path().toString()));
      }
      if (conflict.cause().hasValues()) {
        conflict.old().ifPresent(it -> line.append("old", it));
        conflict.wrong().ifPresent(it -> line.append("wrong", it));
        conflict.path().in(verdict.current()).ifPresent(it -> line.append("current", it));
      }
      out.write(line.toJson(WITH_TYPES));
      out.newLine();
    }
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
