package io.setkeeper.backup.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileMirrorTest {
  private static final FileMirror.Progress ON = (_, _) -> true;
  private static final Instant NOW = Instant.parse("2026-12-17T03:00:00Z");

  @TempDir private Path data = Path.of("");
  @TempDir private Path copy = Path.of("");
  private FileMirror mirror = new FileMirror(data, copy);

  @BeforeEach
  void aMongodHasJustWrittenACheckpoint() throws IOException {
    mirror = new FileMirror(data, copy);
    write("WiredTiger.wt", "12345", 0);
  }

  private void write(String name, String content, int secondsAgo) throws IOException {
    Path file = data.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
    Files.setLastModifiedTime(file, FileTime.from(NOW.minusSeconds(secondsAgo)));
  }

  @Test
  void theLockIsOnlyForTheFilesThatMongodWritesTo() throws IOException {
    write("archive.wt", "a large old collection", 3600);
    write("orders.wt", "123", 2);
    AtomicLong underLock = new AtomicLong();

    assertThat(mirror.copyQuietFiles(ON)).isTrue();
    assertThat(copy.toFile().list()).containsExactly("archive.wt");
    assertThat(mirror.missingBytes()).isEqualTo(8);
    assertThat(mirror.copyChangedFiles((_, all) -> underLock.updateAndGet(_ -> all) > 0)).isTrue();

    assertThat(underLock).hasValue(8);
    assertThat(copy.toFile().list())
        .containsExactlyInAnyOrder("archive.wt", "orders.wt", "WiredTiger.wt");
  }

  @Test
  void whatHappensBetweenThePassesIsInTheCopy() throws IOException {
    write("rewritten.wt", "old", 3600);
    write("shortened.wt", "long", 3600);
    write("dropped.wt", "old", 3600);
    assertThat(mirror.copyQuietFiles(ON)).isTrue();

    write("rewritten.wt", "new", -1);
    write("shortened.wt", "s", -1);
    write("created.wt", "new", -1);
    Files.delete(data.resolve("dropped.wt"));

    assertThat(mirror.copyChangedFiles(ON)).isTrue();
    assertThat(copy.resolve("rewritten.wt")).hasContent("new");
    assertThat(copy.resolve("shortened.wt")).hasContent("s");
    assertThat(copy.resolve("created.wt")).hasContent("new");
    assertThat(copy.resolve("dropped.wt")).doesNotExist();
  }

  @Test
  void aCollectionThatIsDroppedDuringTheFirstPassIsNoFailure() throws IOException {
    write("a.wt", "kept", 3600);
    write("b.wt", "dropped", 3600);

    FileMirror.Progress drops =
        (_, _) -> {
          var _ = data.resolve("b.wt").toFile().delete();
          return true;
        };

    assertThat(mirror.copyQuietFiles(drops)).isTrue();

    assertThat(mirror.copyChangedFiles(ON)).isTrue();
    assertThat(copy.toFile().list()).containsExactlyInAnyOrder("a.wt", "WiredTiger.wt");
  }

  @Test
  void aCopyHasNeitherTheJournalNorTemporaryFilesNorWhatTheFileSystemHasFound() throws IOException {
    write("journal/WiredTigerLog.1", "journal", 0);
    write("lost+found/#12", "lost", 3600);
    write("mongod.lock", "1", 3600);
    write("_tmp/spilldb/WiredTiger.wt", "a sort", 0);
    write("shop/collection.wt", "123", 0);

    assertThat(mirror.missingBytes()).isEqualTo(8);
    assertThat(mirror.copyQuietFiles(ON) && mirror.copyChangedFiles(ON)).isTrue();
    assertThat(copy.toFile().list()).containsExactlyInAnyOrder("WiredTiger.wt", "shop");
    assertThat(copy.resolve("shop/collection.wt")).hasContent("123");
  }

  @Test
  void aCopyLacksTheShellsHistoryButHasADatabaseThatIsNamedLikeAVolume() throws IOException {
    write(".mongodb/mongosh/mongosh_repl_history", "use shop", 3600);
    write("configdb/.keep", "", 3600);
    write("db/collection.wt", "123", 0);

    assertThat(mirror.copyQuietFiles(ON) && mirror.copyChangedFiles(ON)).isTrue();
    assertThat(copy.toFile().list()).containsExactlyInAnyOrder("WiredTiger.wt", "db");
  }

  @Test
  void aCopyThatMustEndDoesNotWaitForALargeFile() throws IOException {
    try (RandomAccessFile large = new RandomAccessFile(data.resolve("A-large").toFile(), "rw")) {
      large.setLength(100L << 20);
    }
    AtomicInteger asked = new AtomicInteger();

    assertThat(mirror.copyChangedFiles((_, _) -> asked.incrementAndGet() < 2)).isFalse();

    assertThat(DiskSpace.used(copy)).isPositive().isLessThan(50L << 20);
  }

  private void lockBriefly() throws IOException {
    write("WiredTiger.turtle", "1", 0);
    write("WiredTiger.backup", "file:collection-1.wt\nid=1\nfile:WiredTigerHS.wt\nid=2\n", 0);
    write("collection-1.wt", "orders", 0);
    assertThat(mirror.copyMetadata(ON)).isTrue();
  }

  @Test
  void aShortLockLeavesAllTablesForLater() throws IOException {
    lockBriefly();
    assertThat(copy.toFile().list()).containsOnly("WiredTiger.backup", "WiredTiger.turtle");

    assertThat(mirror.copyTables(ON)).isTrue();
    assertThat(copy.resolve("collection-1.wt")).hasContent("orders");
    assertThat(mirror.missingTables()).isEmpty();
  }

  @Test
  void aCheckpointAfterAShortLockCallsForAnotherLock() throws IOException {
    lockBriefly();
    write("WiredTiger.turtle", "2", -1);
    write("collection-1.wt", "new", -1);

    assertThat(mirror.copyTables(ON)).isFalse();
    assertThat(mirror.copyChangedFiles(ON)).isTrue();
    assertThat(copy.resolve("collection-1.wt")).hasContent("new");
  }

  @Test
  void aTableIsLeftOutOfTheMetadataOnlyIfMongodHasDeletedIt() throws IOException {
    lockBriefly();
    assertThat(mirror.leaveOut(Set.of("collection-1.wt"))).isFalse();
    Files.delete(data.resolve("collection-1.wt"));

    assertThat(mirror.copyTables(ON)).isTrue();

    assertThat(mirror.missingTables()).containsOnlyKeys("collection-1.wt");
    assertThat(mirror.leaveOut(Set.of("collection-1.wt"))).isTrue();
    assertThat(copy.resolve("WiredTiger.backup")).hasContent("file:WiredTigerHS.wt\nid=2\n");
  }
}
