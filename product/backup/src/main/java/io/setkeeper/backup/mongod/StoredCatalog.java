package io.setkeeper.backup.mongod;

import com.mongodb.MongoNamespace;
import io.setkeeper.repository.BackupFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;

/**
 * The collections in a base backup's files, with the files of each. mongod logs its catalog before
 * it opens any collection, so it needs only WiredTiger's own files for that.
 *
 * @param checkpoint the time up to which the files have every write; 0 if they have none
 * @param entries those that the log shows completely
 */
public record StoredCatalog(BsonTimestamp checkpoint, List<Entry> entries) {
  /** "Catalog entry". */
  private static final String ENTRY = "\"id\":4615634,";

  /** "Waiting for connections". */
  private static final String STARTED = "\"id\":23016,";

  private static final String OF_THE_START = "\"ctx\":\"initandlisten\"";

  /**
   * A collection.
   *
   * @param files the names of its table and of its indexes' tables
   * @param isBuilding whether one of its indexes is being built
   */
  public record Entry(
      MongoNamespace name,
      BsonBinary uuid,
      List<String> files,
      boolean isTimeSeries,
      boolean isBuilding) {
    public boolean isOplog() {
      return name.getFullName().equals("local.oplog.rs");
    }
  }

  /**
   * Starts a mongod, and kills it as soon as it has logged the catalog.
   *
   * @param files a copy of WiredTiger's own files, which is useless afterwards
   * @throws BackupFailure if mongod logs no catalog
   */
  public static StoredCatalog read(Path program, Path files, Supervision supervision) {
    List<String> options = List.of(RecoveryLog.VERBOSITY, "--setParameter=maxLogSizeKB=1024");
    try {
      Process process =
          new ServerLauncher()
              .mongod(program, files, CloneMongod.freePort(), CacheSize.SMALLEST, options);
      CompletableFuture.delayedExecutor(supervision.patience().toSeconds(), TimeUnit.SECONDS)
          .execute(process::destroyForcibly);
      try (BufferedReader log = process.inputReader(StandardCharsets.UTF_8)) {
        return parse(log.lines());
      } finally {
        process.destroyForcibly().onExit().join();
      }
    } catch (IOException | UncheckedIOException e) {
      throw new BackupFailure("mongod can't read the catalog: " + e.getMessage(), e);
    }
  }

  private static StoredCatalog parse(Stream<String> lines) {
    RecoveryLog log = new RecoveryLog();
    List<Entry> entries = new ArrayList<>();
    for (var each = lines.iterator(); each.hasNext(); ) {
      String line = each.next();
      if (line.contains(ENTRY)) {
        entry(line).ifPresent(entries::add);
      } else if (line.contains(STARTED) || (!entries.isEmpty() && line.contains(OF_THE_START))) {
        break;
      } else {
        log.accept(line);
      }
    }
    if (entries.isEmpty()) {
      throw new BackupFailure(("mongod did not show its catalog. " + log.fault()).strip());
    }
    return new StoredCatalog(log.checkpoint(), entries);
  }

  /** Empty for a record that is no collection, or whose line is cut or can't be parsed. */
  private static Optional<Entry> entry(String line) {
    try {
      BsonDocument logged = BsonDocument.parse(line);
      BsonDocument value = logged.getDocument("attr").getDocument("value");
      BsonDocument metadata = value.getDocument("md");
      BsonDocument options = metadata.getDocument("options");
      List<String> files =
          Stream.concat(
                  Stream.of(value.getString("ident")),
                  value.getDocument("idxIdent", new BsonDocument()).values().stream())
              .map(it -> it.asString().getValue() + ".wt")
              .toList();
      boolean isBuilding =
          metadata.getArray("indexes", new BsonArray()).stream()
              .anyMatch(it -> !BsonBoolean.TRUE.equals(it.asDocument().get("ready")));
      MongoNamespace name = new MongoNamespace(metadata.getString("ns").getValue());
      return Optional.of(
              new Entry(
                  name,
                  options.getBinary("uuid"),
                  files,
                  options.containsKey("timeseries"),
                  isBuilding))
          .filter(_ -> !logged.containsKey("truncated"));
    } catch (RuntimeException unknown) {
      return Optional.empty();
    }
  }
}
