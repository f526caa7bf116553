package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The explanation of a set before anything is done to it. */
@Tag("long")
class ExplainIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  @RegisterExtension private static final TestSet set = TestSet.inSandbox().build();
  private static final Cli setkeeper = set.cli();

  private static JsonNode explanation() {
    return JsonMapper.shared().readTree(setkeeper.ok("explain", "-o", "json"));
  }

  private static int version(JsonNode explanation) {
    return explanation.path("config").path("version").asInt();
  }

  @Test
  void aSetIsExplainedAndAPausedOneIsLeftAsItIs() {
    assertThat(setkeeper.ok("explain"))
        .contains("Nothing to do", "Config: unchanged.", "Nothing was changed.");

    int version = version(explanation());
    assertThat(version).isPositive();
    set.annotate("setkeeper.io/paused", "true");
    setkeeper.ok("scale", "statefulset/mongo", "--replicas=5");
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () -> assertThat(explanation().path("next").path("diff")).as("newcomers").hasSize(2));

    assertThat(setkeeper.ok("explain"))
        .contains("Paused by annotation", "Adding", "newcomers-without-vote");
    assertThat(version(explanation())).isEqualTo(version);
    assertThat(explanation().path("config").path("members")).hasSize(3);
    inAnyContext();
  }

  /** A sandbox is also a cluster, whose mongods are reached through its port-forward. */
  private static void inAnyContext() {
    String kubeconfig = setkeeper.ok("kubeconfig");
    Run result =
        setkeeper.bare().run("explain", "--kubeconfig", kubeconfig, "--context", "setkeeper");

    assertThat(result.exitCode()).as(result.out()).isZero();
    assertThat(result.out()).contains("context setkeeper", "Adding").doesNotContain("unknown:");

    Run none = setkeeper.bare().run("explain", "--kubeconfig", kubeconfig, "--context", "prod");
    assertThat(none.exitCode()).isEqualTo(2);
    assertThat(none.out()).contains("There is no context 'prod'", "There are: setkeeper");
  }
}
