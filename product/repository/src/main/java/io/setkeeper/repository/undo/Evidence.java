package io.setkeeper.repository.undo;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.log.EventId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonTimestamp;

/**
 * The past of an event's documents, in a directory: their versions directly before the event, and
 * all writes to them since. The members have that for some minutes, and the backups afterwards.
 *
 * @param positions for each {@link CommittedOplog}, the entry up to which it was read
 * @param doubts see {@link Doubts}
 */
public record Evidence(Path directory, Map<String, BsonTimestamp> positions, List<String> doubts) {
  private static final int FORMAT = 1;
  private static final String SUMMARY = "summary.json";

  /** The collections that the undo of an event reads and writes. */
  public static List<CollectionName> collections(EventId event) {
    return GridFs.collections(event);
  }

  /** The time up to which the oplog must be known. */
  public static BsonTimestamp end(EventId event) {
    BsonTimestamp last = event.burst().orElseThrow().last();
    return collections(event).size() > 1 ? WriteReader.shifted(last, WriteReader.LEAD) : last;
  }

  /**
   * Collects the evidence. It changes nothing in MongoDB.
   *
   * @param old empty for inserts, which need none
   * @throws PastUnavailable if a source lacks some of it
   */
  public static Evidence collect(
      EventId event,
      List<? extends CommittedOplog> oplogs,
      Optional<OldDocuments> old,
      Path directory,
      Consumer<String> out)
      throws IOException, InterruptedException {
    Path all = Files.createDirectories(directory).resolve("all");
    Evidence evidence;
    try (WriteFile spool = new WriteFile(all);
        WriteFile writes = new WriteFile(writesIn(directory))) {
      EvidenceCollector collector = new EvidenceCollector(event, old, spool, writes, out);
      Map<String, BsonTimestamp> positions = collector.read(oplogs);
      evidence = new Evidence(directory, positions, collector.select());
    } finally {
      Files.deleteIfExists(all);
    }
    BsonDocument positions = new BsonDocument();
    positions.putAll(evidence.positions);
    Files.writeString(
        directory.resolve(SUMMARY),
        new BsonDocument("format", new BsonInt32(FORMAT))
            .append("positions", positions)
            .append("doubts", new BsonArray(evidence.doubts.stream().map(BsonString::new).toList()))
            .toJson());
    return evidence;
  }

  /**
   * Opens a copy of what another process has collected.
   *
   * @throws BackupFailure if that has another version
   */
  public static Evidence open(Path directory) throws IOException {
    BsonDocument summary = BsonDocument.parse(Files.readString(directory.resolve(SUMMARY)));
    if (summary.getNumber("format").intValue() != FORMAT) {
      throw BackupFailure.withRemedy(
          "the worker has another version than this command: Specify this version's image with --backup-image");
    }
    Map<String, BsonTimestamp> positions = new HashMap<>();
    summary.getDocument("positions").forEach((name, it) -> positions.put(name, it.asTimestamp()));
    return new Evidence(
        directory,
        positions,
        summary.getArray("doubts").stream().map(it -> it.asString().getValue()).toList());
  }

  Path writes() {
    return writesIn(directory);
  }

  /** The file in such a directory that has the documents. */
  public static Path writesIn(Path directory) {
    return directory.resolve("writes");
  }
}
