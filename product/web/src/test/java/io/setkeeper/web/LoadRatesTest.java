package io.setkeeper.web;

import static io.setkeeper.web.MadeUpAdvice.counters;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.mongodb.vitals.ServerLoad;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class LoadRatesTest {
  private final LoadRates rates = new LoadRates();

  @Test
  void theMembersRatesAddUpAndTheLatencyIsTheMeanOfAllOperations() {
    assertThat(point(0, Map.of("a", counters(100, 0, 7), "b", counters(0, 0, 0)))).isEmpty();

    ObjectNode point =
        point(4, Map.of("a", counters(130, 30_000, 7), "b", counters(10, 90_000, 0))).orElseThrow();

    assertThat(point.path("reads")).hasToString("{\"perSecond\":10.0,\"millis\":3.0}");
    assertThat(point.path("writes")).hasToString("{\"perSecond\":0.0,\"millis\":null}");
  }

  @Test
  void theSecondariesThatFetchTheOplogAreNoReaders() {
    point(0, Map.of("a", counters(0, 0, 0)));
    var latencies = counters(80, 900, 40).latencies();
    ServerLoad load = new ServerLoad(0, 0, Map.of("getmore", 80L), latencies, Optional.empty());

    assertThat(point(2, Map.of("a", load)).orElseThrow().path("reads"))
        .hasToString("{\"perSecond\":0.0,\"millis\":null}");
  }

  @Test
  void aMemberThatHasRestartedOrJustAppearedMakesNoPeak() {
    point(0, Map.of("a", counters(0, 0, 0), "b", counters(0, 0, 9000)));

    ObjectNode point =
        point(2, Map.of("a", counters(0, 0, 8), "b", counters(0, 0, 1), "c", counters(0, 0, 5000)))
            .orElseThrow();

    assertThat(point.at("/writes/perSecond").asDouble()).isEqualTo(4);
  }

  @Test
  void aSampleThatIsNotDueIsIgnoredAndOneWithoutAnswersIsNoPoint() {
    point(0, Map.of("a", counters(0, 0, 0)));
    Optional<ObjectNode> second = point(2, Map.of("a", counters(0, 0, 8)));

    assertThat(point(3, Map.of())).isPresent().isEqualTo(second);
    assertThat(point(4, Map.of())).isEmpty();
  }

  private Optional<ObjectNode> point(int second, Map<String, ServerLoad> sample) {
    return rates.point(MadeUpSet.NOW.plusSeconds(second), () -> sample);
  }
}
