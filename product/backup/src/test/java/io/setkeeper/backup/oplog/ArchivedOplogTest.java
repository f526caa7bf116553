package io.setkeeper.backup.oplog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Limit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchivedOplogTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void theEntriesAfterACopyAreReadOnceAndInOrder() throws IOException {
    ArchivedOplog oplog =
        new ArchivedOplog(List.of(segment("a", 1, 5), segment("b", 4, 9)), Limit.at(at(8)));

    assertThat(read(oplog, 3)).containsExactly(4, 5, 6, 7, 8);
    assertThat(oplog.read(at(3), _ -> {})).isEqualTo(at(8));
  }

  @Test
  void aGapBetweenTwoSegmentsIsAnError() throws IOException {
    ArchivedOplog oplog =
        new ArchivedOplog(List.of(segment("a", 1, 5), segment("b", 6, 9)), Limit.at(at(8)));

    assertThatThrownBy(() -> read(oplog, 3))
        .isInstanceOf(BackupFailure.class)
        .hasMessageContaining("lacks the entry of");
  }

  @Test
  void anOplogThatEndsBeforeTheTargetTimeIsAnError() throws IOException {
    List<Path> segments = List.of(segment("a", 1, 5));

    for (Limit limit : List.of(Limit.at(at(6)), Limit.endOf(at(5).seconds()))) {
      assertThatThrownBy(() -> read(new ArchivedOplog(segments, limit), 3))
          .hasMessageContaining("before the target time");
    }
  }

  @Test
  void aFileThatWasCutOffIsAnError() throws IOException {
    Path segment = segment("a", 1, 5);
    try (var files = Files.list(segment)) {
      Path last = files.sorted().toList().getLast();
      byte[] bytes = Files.readAllBytes(last);
      Files.write(last, Arrays.copyOf(bytes, bytes.length - 1));
    }

    assertThatThrownBy(() -> read(new ArchivedOplog(List.of(segment), Limit.at(at(5))), 3))
        .isInstanceOf(BackupFailure.class)
        .hasMessageContaining("is damaged");
  }

  private static List<Integer> read(ArchivedOplog oplog, int after) {
    List<Integer> read = new ArrayList<>();
    var _ = oplog.read(at(after), entry -> read.add(entry.getInt32("number").getValue()));
    return read;
  }

  /** A segment with two entries in each file. */
  private Path segment(String name, int from, int to) throws IOException {
    Path segment = Files.createDirectory(directory.resolve(name));
    try (SegmentFiles files = new SegmentFiles(segment)) {
      for (int i = from; i <= to; i++) {
        files.add(entry(i));
        if (i % 2 == 0) {
          files.cut();
        }
      }
      assertThat(files.from()).isEqualTo(at(from));
      assertThat(files.to()).isEqualTo(at(to));
    }
    return segment;
  }

  private static RawBsonDocument entry(int number) {
    return new RawBsonDocument(
        new BsonDocument("number", new BsonInt32(number))
            .append("ts", Entries.timestamp(at(number)))
            .append("t", new BsonInt64(at(number).term())),
        new BsonDocumentCodec());
  }

  private static OpTime at(int number) {
    return new OpTime(1 + number / 4, 1_797_000_000L + number / 3, 1 + number % 3);
  }
}
