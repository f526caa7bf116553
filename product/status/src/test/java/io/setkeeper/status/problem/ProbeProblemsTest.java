package io.setkeeper.status.problem;

import static io.setkeeper.status.problem.Objects.COMMANDS;
import static io.setkeeper.status.problem.Objects.event;
import static io.setkeeper.status.problem.Objects.read;
import static io.setkeeper.status.problem.Objects.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What is said about the failed probes of a running container. */
class ProbeProblemsTest {
  private static final Instant STARTED = Instant.parse("2026-12-01T11:59:50Z");

  private static List<String> remedies(String metadata, String image, String failure, int age) {
    JsonNode pod =
        read(
            """
            metadata: {name: tea-0, uid: tea-0 %s}
            spec: {containers: [{name: mongod, image: %s}]}
            status:
              containerStatuses: [{name: mongod, ready: false, state: {running: {startedAt: '%s'}}}]
            """
                .formatted(metadata, image, STARTED));
    SetObjects set = set(List.of(pod), event("tea-0", "Unhealthy", failure));
    return new ProbeProblems(set, COMMANDS, STARTED.plusSeconds(age))
        .of(pod)
        .map(Diagnostic::remedy)
        .toList();
  }

  @Test
  void aProbeIsBlamedOnlyAfterTheTimeForANormalStart() {
    String failure = "Readiness probe failed: mongo: not found";

    assertThat(remedies("", "mongo", failure, 20)).isEmpty();
    assertThat(remedies("", "mongo", failure, 61))
        .singleElement()
        .asString()
        .contains("correct the probe in statefulset/tea");
    assertThat(remedies(", deletionTimestamp: '2026-12-01T12:00:00Z'", "mongo", failure, 61))
        .as("a pod that ends")
        .isEmpty();
  }

  @Test
  void aStartupProbeMayFailAsLongAsItsLimitAllows() {
    assertThat(remedies("", "mongo", "Startup probe failed: not yet", 3600)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "mongo, 'dial tcp 10.0.0.7:27017: connect: connection refused', still starting",
    "setkeeper/keeper, 'HTTP probe failed with statuscode: 503', waiting for its member"
  })
  void aLongStartPointsToTheLogAndNotToTheProbe(String image, String answer, String remedy) {
    assertThat(remedies("", image, "Readiness probe failed: " + answer, 3600))
        .singleElement()
        .asString()
        .contains(remedy, "setkeeper logs tea-0 -c mongod")
        .doesNotContain("correct");
  }
}
