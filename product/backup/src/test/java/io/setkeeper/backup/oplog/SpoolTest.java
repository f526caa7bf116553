package io.setkeeper.backup.oplog;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.testkit.Property;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The entries are numbered by their second. A file has two of them, and a segment 16. */
class SpoolTest {
  private static final int SIZE = Entries.size(entry(1));
  @TempDir private Path directory = Path.of("");

  private static RawBsonDocument entry(int second) {
    return RawBsonDocument.parse("{ts: {$timestamp: {t: %d, i: 1}}, t: 1}".formatted(second));
  }

  private Spool spool() throws IOException {
    return new Spool(Files.createDirectories(directory.resolve("spool")), 16L * SIZE);
  }

  private static List<Integer> seconds(Path files) throws IOException {
    List<Integer> seconds = new ArrayList<>();
    try (Stream<Path> all = Files.walk(files)) {
      for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
        byte[] bytes = Files.readAllBytes(file);
        for (int at = 0; at < bytes.length; at += SIZE) {
          seconds.add((int) Entries.position(new RawBsonDocument(bytes, at, SIZE)).seconds());
        }
      }
    }
    return seconds;
  }

  private static List<Integer> range(long from, long to) {
    return IntStream.rangeClosed((int) from, (int) to).boxed().toList();
  }

  @Test
  void entriesThatComeDuringASaveStayOutOfItsDirectory() throws IOException {
    try (Spool spool = spool()) {
      spool.add(entry(1));
      Spool.Ready ready = spool.take();
      range(2, 40).forEach(second -> spool.add(entry(second)));

      assertThat(seconds(ready.directory())).containsExactly(1);
      assertThat(spool.unsaved()).isEqualTo(40L * SIZE);
    }
  }

  @Test
  void aFullSegmentLeavesOnlyItsLastEntryOnTheDisk() throws IOException {
    try (Spool spool = spool()) {
      range(1, 16).forEach(second -> spool.add(entry(second)));
      assertThat(spool.isFull()).isTrue();
      var _ = spool.take();

      assertThat(spool.saved(false)).isTrue();
      assertThat(seconds(directory)).containsExactly(16);
    }
  }

  @Test
  void theSavesHaveEachEntryWithItsSuccessorAndNeverSpanAGap() {
    Property.sample(
            150,
            any -> {
              Set<Integer> missed = new HashSet<>();
              Set<Integer> joined = new HashSet<>();
              try (Spool spool = spool()) {
                for (int steps = any.number(5, 25); steps > 0 || spool.unsaved() > 0; steps--) {
                  int action = steps > 0 ? any.number(0, 6) : 0;
                  int next = (int) spool.last().orElse(OpTime.NONE).seconds() + 1;
                  if (action <= 2 && spool.unsaved() > 0) {
                    Spool.Ready ready = spool.take();
                    long to = ready.to().seconds();
                    assertThat(seconds(ready.directory()))
                        .isEqualTo(range(ready.from().seconds(), to));
                    if (action < 2) {
                      joined.addAll(range(ready.from().seconds(), to - 1));
                      any.count(spool.saved(action == 1) ? "ended" : "goes on");
                    }
                  } else if (action == 3) {
                    spool.free((long) any.number(1, 9) * SIZE);
                  } else {
                    if (action == 4 || missed.contains(next)) {
                      missed.add(next++);
                      spool.gap();
                      any.count("gap");
                    }
                    int first = next;
                    missed.removeIf(second -> second >= first);
                    range(next, next + any.number(0, 12)).forEach(it -> spool.add(entry(it)));
                  }
                }
                for (int second : range(1, spool.last().orElse(OpTime.NONE).seconds() - 1)) {
                  assertThat(joined.contains(second))
                      .as("second %d", second)
                      .isEqualTo(!missed.contains(second) && !missed.contains(second + 1));
                }
              }
            })
        .requireMoreThan(20, "ended", "goes on", "gap");
  }
}
