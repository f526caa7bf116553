package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoTimeoutException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.backup.oplog.Spool;
import io.setkeeper.testkit.ClosedPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OplogReaderTest {
  @Test
  void onlyAFailureThatRepeatsIsReportedAndWithoutTheDriversText(@TempDir Path directory)
      throws Exception {
    BackupCatalog catalog = new BackupCatalog(_ -> {});
    try (MongoClient unused = MongoClients.create("mongodb://127.0.0.1:" + ClosedPort.free());
        Spool spool = new Spool(directory, SetArchive.SEGMENT_SIZE)) {
      OplogSource source = new OplogSource(unused, Optional::empty, List::of, _ -> unused);
      OplogReader reader =
          new OplogReader(
              source, spool, Optional.empty(), () -> true, () -> 0, new ArchiveTrouble(catalog));
      RuntimeException silence = new MongoTimeoutException("Client view of cluster state is {…}");

      reader.failed(silence);
      assertThat(catalog.state().trouble()).isEmpty();
      reader.failed(silence);
      assertThat(catalog.state().trouble())
          .isEqualTo("the oplog is not archived: mongod does not answer");
    }
  }
}
