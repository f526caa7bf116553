package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** Sidecars that share the sandbox's process are still containers of their own. */
class SharedSidecarsIT {
  private static final String SIDECAR = "mongo-sidecar";

  @RegisterExtension private static final TestSet set = TestSet.inSandbox().build();

  private static final Cli setkeeper = set.cli();

  @Test
  void eachSidecarHasALogOfItsOwn() {
    assertThat(setkeeper.ok("logs", "mongo-0", "-c", SIDECAR))
        .contains("rs0 mongo-0 - Initiating rs0")
        .doesNotContain("mongo-1 - ", "mongo-2 - ");
    assertThat(setkeeper.state().resolve("server.log"))
        .content()
        .contains("Started container")
        .doesNotContain("Initiating");
  }

  @Test
  void aKilledSidecarStartsAgainOnItsPortAndNoOtherContainerEnds() {
    long pid = Status.pid(Status.of(setkeeper), "mongo-1", SIDECAR);

    ProcessHandle.of(pid).orElseThrow().destroyForcibly();

    Status.awaitHealthy(
        setkeeper, now -> Status.process(now, "mongo-1", SIDECAR).orElse(pid) != pid);
    Path log = setkeeper.state().resolve("pods/default/mongo-1", SIDECAR, "log");
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(log).content().contains("Listening on", " is primary"));
    JsonNode processes = Status.of(setkeeper).path("processes");
    assertThat(processes.valueStream().map(it -> it.path("restarts").asInt()))
        .containsExactlyInAnyOrder(0, 0, 0, 0, 0, 1);
  }
}
