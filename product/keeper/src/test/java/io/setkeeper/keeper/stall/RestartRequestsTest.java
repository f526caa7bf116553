package io.setkeeper.keeper.stall;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.manifests.template.RestartProbe;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RestartRequestsTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration SHORT = Duration.ofMillis(10);

  @Test
  void aProbeSucceedsWhenItsTimeIsUp() {
    RestartRequests requests = new RestartRequests(SHORT, LONG);

    assertThat(requests.receive("").status()).isEqualTo(200);
    assertThat(requests.isRestarting()).isFalse();
  }

  @Test
  void aRestartIsDoneWhenTheWaitingProbeAndTheNextHaveFailed() {
    RestartRequests requests = new RestartRequests(LONG, LONG);
    CompletableFuture<List<Integer>> kubelet =
        CompletableFuture.supplyAsync(
            () -> List.of(requests.receive("").status(), requests.receive("").status()));

    assertThat(requests.restart()).isEqualTo(new Outcome.Done());
    assertThat(kubelet.join()).containsExactly(RestartProbe.RESTART, RestartProbe.RESTART);
  }

  @Test
  void aRestartWithoutAProbeSaysWhatTheProbeNeeds() {
    assertThat(new RestartRequests(LONG, SHORT).restart().toString()).contains("needs bash");
  }
}
