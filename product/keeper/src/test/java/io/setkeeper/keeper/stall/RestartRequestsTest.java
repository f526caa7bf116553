package io.setkeeper.keeper.stall;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.manifests.template.RestartProbe;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The older probe, which asks over HTTP. */
class RestartRequestsTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration SHORT = Duration.ofMillis(10);

  @Test
  void aProbeSucceedsWhenItsTimeIsUp() {
    RestartRequests requests = new RestartRequests(SHORT, LONG, LONG);

    assertThat(requests.receive("").status()).isEqualTo(200);
    assertThat(requests.isRestarting()).isFalse();
  }

  @Test
  void aRestartIsDoneWhenTheWaitingProbeAndTheNextHaveFailed() {
    RestartRequests requests = new RestartRequests(LONG, LONG, LONG);
    CompletableFuture<List<Integer>> kubelet =
        CompletableFuture.supplyAsync(
            () -> List.of(requests.receive("").status(), requests.receive("").status()));

    assertThat(requests.restart()).isEqualTo(new Outcome.Done());
    assertThat(kubelet.join())
        .containsExactly(RestartProbe.HTTP_RESTART, RestartProbe.HTTP_RESTART);
  }

  @Test
  void aRestartWithoutAProbeSaysWhatTheProbeNeeds() {
    assertThat(new RestartRequests(LONG, SHORT, LONG).restart().toString()).contains("needs bash");
  }
}
