package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreJobTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void aNewVolumeOfARestoredSetStaysEmpty() throws Exception {
    Path data = folder.resolve("data");
    List<String> said = new ArrayList<>();

    new RestoreJob(
            new Settings(
                Map.of(
                    "HOSTNAME",
                    "mongo-0",
                    Settings.RESTORE_AS,
                    "mongo-0.mongo.shop.svc.cluster.local:27017",
                    Settings.DATA,
                    data.toString(),
                    Settings.RECORDED,
                    "initiated")),
            folder,
            said::add)
        .run();

    assertThat(said).containsExactly("The replica set was restored before");
    assertThat(data).isEmptyDirectory();
  }
}
