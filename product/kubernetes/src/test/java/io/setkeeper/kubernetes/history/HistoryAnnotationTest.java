package io.setkeeper.kubernetes.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.setkeeper.history.History;
import io.setkeeper.history.Lane;
import io.setkeeper.history.LaneState;
import io.setkeeper.history.Mark;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryAnnotationTest {
  private static History read(String value) {
    return ((StoredHistory.Valid) HistoryAnnotation.read(value)).history();
  }

  /** Sidecars have written this file, with the first version of the format. Never change it. */
  private static String formatOne() throws IOException {
    try (InputStream in = HistoryAnnotationTest.class.getResourceAsStream("format-1.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }

  @Test
  void formatOneIsReadAndWrittenWithoutLoss() throws IOException {
    History history = read(formatOne());

    assertThat(history.lane("mongo-2").changes())
        .map(Lane.Change::state)
        .containsExactly(
            LaneState.SYNCING, LaneState.SECONDARY, LaneState.UNKNOWN, LaneState.SECONDARY);
    assertThat(history.marks())
        .map(Mark::kind, Mark::member, Mark::why)
        .contains(tuple(Mark.Kind.MONGOD_END, "mongo-0", "it was killed (SIGKILL)"));
    assertThat(read(HistoryAnnotation.write(history, history.until()))).isEqualTo(history);
  }

  @Test
  void aValueThatIsCutOffAnywhereIsDamaged() throws IOException {
    String value = formatOne().replace("=", "");
    for (int length = 1; length < value.length(); length++) {
      assertThat(HistoryAnnotation.read(value.substring(0, length)))
          .isEqualTo(new StoredHistory.Damaged());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "[]",
        "{}",
        "{\"lanes\": {\"a\": [[1, \"ASLEEP\"]]}}",
        "{\"lanes\": {\"a\": [[null, null]]}}"
      })
  void anotherDocumentIsDamaged(String json) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(json.getBytes(StandardCharsets.UTF_8));
    }

    assertThat(
            HistoryAnnotation.read("1:" + Base64.getEncoder().encodeToString(bytes.toByteArray())))
        .isEqualTo(new StoredHistory.Damaged());
  }

  @Test
  void tenRolloutsOfFiftyMembersFitWhole() {
    History history = rollouts(() -> "it is replaced by a pod of the new template");

    assertThat(read(HistoryAnnotation.write(history, history.until()))).isEqualTo(history);
  }

  @Test
  void textsThatCantBeCompressedStayWithinTheLimit() {
    Random random = new Random(1);
    History history = rollouts(() -> new BigInteger(2000, random).toString(36));

    String value = HistoryAnnotation.write(history, history.until());

    assertThat(value.length()).isLessThanOrEqualTo(HistoryAnnotation.LONGEST);
    assertThat(read(value).lanes()).hasSize(50);
  }

  private static History rollouts(Supplier<String> why) {
    Random random = new Random(1);
    Map<String, Lane> lanes = new HashMap<>();
    List<Mark> marks = new ArrayList<>();
    Instant now = Instant.parse("2026-01-01T00:00:00Z");
    for (int i = 0; i < 500; i++) {
      String pod = "mongo-" + i % 50;
      marks.add(
          Mark.of(now, Mark.Kind.POD_END, pod, "Pod ends", why.get())
              .named("uid-" + random.nextLong()));
      for (LaneState state : List.of(LaneState.AWAY, LaneState.SYNCING, LaneState.SECONDARY)) {
        now = now.plusMillis(1 + random.nextLong(20_000));
        lanes.put(pod, lanes.getOrDefault(pod, Lane.EMPTY).with(now, state));
      }
    }
    return new History(lanes, marks, now, History.EMPTY.recorder());
  }
}
