package io.setkeeper.backup.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoredDataTest {
  @ParameterizedTest(name = "format {0}")
  @CsvSource({"1, progress, shop/mongo", "2, data/0, shop/mongo", "3, data/0, restored"})
  void aResumedWorkerKeepsTheDataThatItHasRestored(
      int format, String place, String key, @TempDir Path volume) throws Exception {
    CollectionName orders = new CollectionName("shop", "orders");
    CollectionSelection selection = new CollectionSelection(orders, orders, false, List.of());
    BsonDocument record = new BsonDocument("set", new BsonString("rs0"));
    if (format > 1) {
      record.put("selection", new BsonString(selection.toJson()));
    }
    new Checkpoint(volume.resolve(place)).write(key, record);
    Path file =
        Files.createFile(Files.createDirectories(volume.resolve("data/0")).resolve("WiredTiger"));
    List<String> log = new ArrayList<>();

    new RestoredData(
            new BackupSettings(Map.of(BackupSettings.OF, "shop/mongo")),
            volume.resolve("data"),
            new Checkpoint(volume.resolve("progress")),
            log::add)
        .restore(selection, volume.resolve("work"));

    assertThat(file).exists();
    assertThat(log).isEmpty();
  }
}
