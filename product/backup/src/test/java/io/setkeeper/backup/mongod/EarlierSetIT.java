package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The backups of a lost replica set, after a new one has begun to write to the repository. */
@Needs({Need.MONGOD, Need.RESTIC})
@Timeout(300)
@Tag("long")
class EarlierSetIT {
  private static final String NEW = "6c11ee4c1e690628ad44c000";
  @TempDir private Path directory = Path.of("");

  @Test
  void theLastSecondIsRestoredAMonthLaterThoughTheNewestCopyIsUnusableUntilAPersonDeletesIt()
      throws Exception {
    try (BackedUpMongod lost = new BackedUpMongod(directory)) {
      Repository repository = lost.repository();
      var _ = lost.insert("shop", "orders", "{_id: 'copied'}");
      BaseBackup sound = lost.saveCopy();
      OpTime last = lost.insert("shop", "orders", "{_id: 'archived'}");
      // restic has these files intact, but they are no member's.
      Path other = Files.createDirectories(directory.resolve("other"));
      Files.writeString(other.resolve("WiredTiger.wt"), "torn");
      var _ = repository.save(other, BackedUpMongod.SET, last, Optional.empty());
      lost.archive(sound.at(), last);

      Instant later = Instant.ofEpochSecond(last.seconds()).plus(Duration.ofDays(30));
      BaseBackup first =
          repository.save(other, NEW, new OpTime(1, later.getEpochSecond(), 1), Optional.empty());
      repository.delete(repository.list().dispensable(NEW, later, Duration.ofDays(14)));
      var _ = repository.prune();
      assertThat(repository.list().earlier(NEW))
          .extracting(EarlierSet::id)
          .containsExactly(BackedUpMongod.SET);

      lost.restore(last, directory.resolve("volume"));
      assertThat(lost.said())
          .anyMatch(line -> line.startsWith("Falling back to an older base backup"));
      assertThat(BackedUpMongod.orders(directory.resolve("volume")))
          .containsExactly("copied", "archived");

      deleteAsDocumented(lost);
      assertThat(repository.list()).isEqualTo(Backups.NONE.plus(first));
    }
  }

  /** Runs the command of the manual, whose example has the replica set ID of this test. */
  private static void deleteAsDocumented(BackedUpMongod lost) throws Exception {
    String command =
        Files.readAllLines(Path.of("../../docs/concepts/backups.md")).stream()
            .filter(line -> line.contains("restic forget"))
            .findFirst()
            .orElseThrow()
            .replace("shop/shop", BackedUpMongod.OF);
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true);
    shell.environment().clear();
    shell.environment().putAll(lost.environment());
    Process process = shell.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
