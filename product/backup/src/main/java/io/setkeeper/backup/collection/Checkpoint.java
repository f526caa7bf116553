package io.setkeeper.backup.collection;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.system.AtomicFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;
import org.bson.BsonDocument;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;

/** The worker's progress, in files on its volume. It survives a restart of the pod. */
record Checkpoint(Path directory) {
  Optional<BsonDocument> read(String key) {
    try {
      return Files.exists(file(key))
          ? Optional.of(BsonDocument.parse(Files.readString(file(key))))
          : Optional.empty();
    } catch (IOException e) {
      throw new BackupFailure("the restore's progress can't be read: " + e, e);
    }
  }

  void write(String key, BsonDocument value) {
    String json = value.toJson(JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build());
    try {
      Files.createDirectories(directory);
      AtomicFile.replace(
          file(key),
          it ->
              Files.writeString(it, json, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC));
      syncDirectory();
    } catch (IOException e) {
      throw new BackupFailure("the restore's progress can't be saved: " + e, e);
    }
  }

  void delete(String key) {
    try {
      Files.deleteIfExists(file(key));
      syncDirectory();
    } catch (IOException e) {
      throw new BackupFailure("the restore's progress can't be saved: " + e, e);
    }
  }

  private void syncDirectory() throws IOException {
    try (FileChannel entries = FileChannel.open(directory)) {
      entries.force(true);
    }
  }

  /** A key can contain collection names, which are not valid file names. */
  private Path file(String key) {
    return directory.resolve(
        UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)) + ".json");
  }
}
