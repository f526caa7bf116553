package io.setkeeper.mongodb.backup;

import java.util.List;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/**
 * The state of a set's second repository, as a part of its {@link BackupReport}.
 *
 * @param address without a password; empty if the pod lacks the repository's Secret
 * @param windows the seconds that can be restored from it, in order
 * @param pending the number of snapshots that it still lacks
 * @param fault its damage, or why copying or deleting fails; empty if there is no problem
 */
public record SecondReport(String address, List<Window> windows, int pending, String fault) {
  public SecondReport {
    windows = BackupReport.last(windows);
  }

  /** The latest seconds that can be restored. */
  public Optional<Window> window() {
    return windows.reversed().stream().findFirst();
  }

  static SecondReport read(BsonDocument json) {
    return new SecondReport(
        json.getString("address").getValue(),
        BackupReport.readWindows(json, "windows"),
        json.getNumber("pending").intValue(),
        json.getString("fault").getValue());
  }

  BsonDocument document() {
    return new BsonDocument("address", new BsonString(address))
        .append("windows", BackupReport.array(windows))
        .append("pending", new BsonInt32(pending))
        .append("fault", new BsonString(fault));
  }
}
