package io.setkeeper.remote.kubeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiOutageTest {
  private static final Instant START = Instant.EPOCH;

  private Instant now = START;
  private final List<String> notices = new ArrayList<>();
  private final ApiOutage outage = new ApiOutage(() -> now);

  ApiOutageTest() {
    outage.rideOut(notices::add);
  }

  private boolean repeats(int second, String request, int code) {
    now = START.plusSeconds(second);
    return outage.repeats(request, code, START);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 403, 429, 500, 502, 503, 504})
  void itWaitsTwoMinutesButOnlyForAServerThatHasAnswered(int code) {
    assertThat(repeats(0, "GET /pods", code)).isFalse();
    assertThat(repeats(0, "GET /pods", 200)).isFalse();

    for (int second = 0; second < 120; second += 2) {
      assertThat(repeats(second, "GET /pods", code)).isTrue();
    }

    assertThat(repeats(120, "GET /pods", code)).isFalse();
    assertThat(outage.repeats("GET /pods", code, now)).as("the next request").isFalse();
    assertThat(notices).hasSize(1);
  }

  @Test
  void theFirstRequestIsRepeatedIfTheAddressIsKnownToBeRight() {
    ApiOutage inPod = new ApiOutage(InstantSource.fixed(Instant.EPOCH));
    inPod.assumeReachable();

    assertThat(inPod.repeats("GET /version", ApiOutage.NO_RESPONSE, Instant.EPOCH)).isTrue();
  }

  @Test
  void aDenialIsRepeatedOnlyShortlyAfterAnOutageAndUnlessItIsKnown() {
    assertThat(repeats(0, "GET /nodes", 403)).isFalse();
    assertThat(repeats(60, "POST /secrets", 0)).isTrue();

    assertThat(repeats(65, "POST /secrets", 403)).isTrue();
    assertThat(repeats(65, "GET /nodes", 403)).isFalse();
    assertThat(repeats(90, "POST /secrets", 403)).isFalse();
  }
}
