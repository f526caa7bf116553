package io.setkeeper.sandbox.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code kubectl logs} with {@code --tail} and {@code --follow}. */
class LogFileTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @CsvSource({"0, 0", "1, 1", "3000, 3000", "9000, 5000"})
  void theTailHasTheLastLinesOfALongLog(int wanted, int found) throws IOException {
    List<String> lines = IntStream.range(0, 5000).mapToObj(i -> "line " + i).toList();
    LogFile log = new LogFile(Files.write(directory.resolve("log"), lines));

    log.copy(log.startOfLast(wanted), Long.MAX_VALUE, out);

    assertThat(out.toString(UTF_8).lines().toList()).isEqualTo(lines.subList(5000 - found, 5000));
  }

  @Test
  void aLogThatWasReplacedIsFollowedFromItsStart() throws IOException {
    LogFile log = new LogFile(Files.writeString(directory.resolve("log"), "new\n"));

    log.follow(1000, Long.MAX_VALUE, out, () -> false);

    assertThat(out.toString(UTF_8)).isEqualTo("new\n");
  }

  @Test
  void followingEndsWhenThePodsFilesAreDeleted() throws IOException {
    new LogFile(directory.resolve("deleted")).follow(0, Long.MAX_VALUE, out, () -> true);

    assertThat(out.size()).isZero();
  }
}
