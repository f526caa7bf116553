package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.model.Indexes;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What once made a replay hang. */
@Needs({Need.MONGOD, Need.RESTIC})
@Timeout(300)
class ReplayIT {
  @TempDir private Path directory = Path.of("");

  @Test
  @Tag("long")
  void aWriteThatIsTooLargeForTheFirstCacheIsRestoredWithALargerOne() throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      var _ =
          set.client()
              .getDatabase("shop")
              .getCollection("orders")
              .createIndex(Indexes.ascending("a"));
      BaseBackup copy = set.saveCopy();
      List<Integer> elements = IntStream.range(0, 250_000).boxed().toList();
      OpTime written = set.insert("shop", "orders", "{_id: 'large', a: %s}".formatted(elements));
      set.archive(copy.at(), written);

      set.restore(written, directory.resolve("volume"));

      assertThat(set.said()).anyMatch(line -> line.endsWith("Starting again with 1024 MB"));
      assertThat(BackedUpMongod.orders(directory.resolve("volume"))).containsExactly("large");
    }
  }
}
