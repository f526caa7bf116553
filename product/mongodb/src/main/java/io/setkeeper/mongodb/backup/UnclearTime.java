package io.setkeeper.mongodb.backup;

import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * Seconds that a replica set's backups cover, although that set is not known to have been the only
 * one in service. A restore takes them only if the user names the set.
 *
 * @param set its {@code replicaSetId}
 * @param rivals the other replica sets that were, or may have been, in service
 */
public record UnclearTime(String set, Window seconds, List<String> rivals) {
  public UnclearTime {
    rivals = List.copyOf(rivals);
  }

  static UnclearTime read(BsonDocument json) {
    return new UnclearTime(
        json.getString("id").getValue(),
        BackupReport.readWindow(json),
        json.getArray("rivals").stream().map(it -> it.asString().getValue()).toList());
  }

  BsonDocument document() {
    return BackupReport.document(seconds)
        .append("id", new BsonString(set))
        .append("rivals", new BsonArray(rivals.stream().map(BsonString::new).toList()));
  }
}
