package io.setkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ConnectionLimitTest {
  private final List<String> closed = new CopyOnWriteArrayList<>();
  private ConnectionLimit limit = new ConnectionLimit(3, Duration.ofHours(1));

  private Optional<ConnectionLimit.Slot> admit(String name) {
    return limit.admit(() -> closed.add(name));
  }

  @Test
  void aNewConnectionDisplacesTheOldestOneWithoutARequest() {
    admit("working").orElseThrow().establish();
    List.of("old", "young", "new").forEach(name -> assertThat(admit(name)).isPresent());

    assertThat(closed).containsExactly("old");
  }

  @Test
  void whileAllAreEstablishedANewOneIsRefused() {
    List<ConnectionLimit.Slot> slots =
        List.of(admit("a").orElseThrow(), admit("b").orElseThrow(), admit("c").orElseThrow());
    slots.forEach(ConnectionLimit.Slot::establish);

    assertThat(admit("refused")).isEmpty();
    slots.getFirst().close();
    assertThat(admit("next")).isPresent();
    assertThat(closed).containsExactly("refused");
  }

  @Test
  void onlyAConnectionWithoutARequestRunsOutOfTime() {
    limit = new ConnectionLimit(3, Duration.ofMillis(500));
    admit("working").orElseThrow().establish();
    assertThat(admit("silent")).isPresent();

    await().until(() -> !closed.isEmpty());
    assertThat(closed).containsExactly("silent");
  }
}
