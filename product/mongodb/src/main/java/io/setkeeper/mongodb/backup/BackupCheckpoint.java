package io.setkeeper.mongodb.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonInvalidOperationException;
import org.bson.BsonString;
import org.bson.json.JsonParseException;

/**
 * What a backup process leaves to the next one, outside the repository and the pods.
 *
 * @param repository its address, without a password
 * @param windows the seconds that it must have, because the retention keeps them
 * @param baseBackups the seconds of the base backups that it must have
 * @param loss empty if there is none, or if it is acknowledged
 */
public record BackupCheckpoint(
    Instant at,
    String repository,
    List<Window> windows,
    List<Long> baseBackups,
    Optional<BackupLoss> loss) {
  /** The sidecar takes requests of up to 64 KiB. */
  private static final int MOST = 1000;

  public BackupCheckpoint {
    windows = windows.stream().skip(Math.max(0, windows.size() - MOST)).toList();
    baseBackups = baseBackups.stream().skip(Math.max(0, baseBackups.size() - MOST)).toList();
  }

  public BackupCheckpoint with(Optional<BackupLoss> next) {
    return new BackupCheckpoint(at, repository, windows, baseBackups, next);
  }

  /** The same without the times before a second. */
  public BackupCheckpoint since(long second) {
    return new BackupCheckpoint(
        at,
        repository,
        Window.without(windows, List.of(new Window(0, second - 1))),
        baseBackups.stream().filter(it -> it >= second).toList(),
        loss);
  }

  /** Reads a {@link #json}; empty for any other text. */
  public static Optional<BackupCheckpoint> parse(String text) {
    try {
      BsonDocument json = BsonDocument.parse(text);
      return Optional.of(
          new BackupCheckpoint(
              BackupReport.time(json, "at"),
              json.getString("repository").getValue(),
              BackupReport.readWindows(json, "windows"),
              json.getArray("baseBackups").stream().map(it -> it.asNumber().longValue()).toList(),
              BackupReport.part(json, "loss").map(BackupLoss::read)));
    } catch (JsonParseException | BsonInvalidOperationException | DateTimeException none) {
      return Optional.empty();
    }
  }

  public String json() {
    BsonDocument json =
        new BsonDocument("at", new BsonInt64(at.getEpochSecond()))
            .append("repository", new BsonString(repository))
            .append("windows", BackupReport.array(windows))
            .append(
                "baseBackups", new BsonArray(baseBackups.stream().map(BsonInt64::new).toList()));
    loss.ifPresent(it -> json.append("loss", it.document()));
    return json.toJson();
  }
}
