package io.setkeeper.mongodb;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.connection.Queries;
import io.setkeeper.mongodb.connection.Replies;
import java.util.List;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;

/**
 * An oplog entry for a person to read.
 *
 * @param json one line of canonical Extended JSON, which keeps all types
 * @param namespaces that of each write in it. A transaction has several, and a no-op has none
 */
public record ExportedEntry(OpTime at, String json, List<String> namespaces) {
  private static final JsonWriterSettings CANONICAL =
      JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build();

  static ExportedEntry of(BsonDocument entry) {
    return new ExportedEntry(
        Replies.opTime(entry), entry.toJson(CANONICAL), namespacesIn(entry).toList());
  }

  /** The database config has only mongod's own state, such as sessions. */
  private static Stream<String> namespacesIn(BsonDocument entry) {
    String op = Queries.text(entry, "op");
    return op.equals("c") && entry.getDocument("o").containsKey("applyOps")
        ? Replies.documents(entry.getDocument("o"), "applyOps").flatMap(ExportedEntry::namespacesIn)
        : Stream.of(Queries.text(entry, "ns"))
            .filter(it -> !op.equals("n") && !it.startsWith("config."));
  }
}
