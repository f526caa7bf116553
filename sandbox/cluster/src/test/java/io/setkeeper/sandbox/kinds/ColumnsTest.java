package io.setkeeper.sandbox.kinds;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.sandbox.Yaml;
import io.setkeeper.sandbox.store.Column;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** The rows of {@code kubectl get}. */
class ColumnsTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:01:00Z");

  @Test
  void aPodShowsItsCrashingContainerAndTheLastRestart() {
    String pod =
        """
        metadata: {name: mongo-0}
        spec: {containers: [{name: mongo}, {name: sidecar}]}
        status:
          phase: Running
          containerStatuses:
          - ready: true
            state: {running: {}}
            restartCount: 1
            lastState: {terminated: {finishedAt: "2026-01-01T00:00:00Z"}}
          - state: {waiting: {reason: CrashLoopBackOff}}
            restartCount: 2
            lastState: {terminated: {finishedAt: "2026-01-01T00:00:50Z"}}
        """;

    assertThat(row(PodColumns.ALL, pod))
        .containsEntry("Ready", "1/2")
        .containsEntry("Status", "CrashLoopBackOff")
        .containsEntry("Restarts", "3 (10s ago)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {running: {}}                                    | Running
          {terminated: {reason: OOMKilled, exitCode: 137}} | OOMKilled
          {terminated: {signal: 9, exitCode: 137}}         | Signal:9
          {terminated: {exitCode: 14}}                     | ExitCode:14
          """)
  void aPodShowsWhyItsContainerHasEnded(String state, String shown) {
    String pod = "status: {phase: Running, containerStatuses: [{state: %s}]}".formatted(state);

    assertThat(row(PodColumns.ALL, pod)).containsEntry("Status", shown);
  }

  @Test
  void aDeletedPodIsTerminating() {
    String pod = "{metadata: {deletionTimestamp: '%s'}, status: {phase: Running}}".formatted(NOW);

    assertThat(row(PodColumns.ALL, pod)).containsEntry("Status", "Terminating");
  }

  @Test
  void endpointsShowThreeAddressesAndCountTheRest() {
    String endpoints =
        "subsets: [{addresses: [{ip: a}, {ip: b}, {ip: c}], ports: [{port: 1}, {port: 2}]}]";

    assertThat(row(WorkloadColumns.ENDPOINTS, endpoints))
        .containsEntry("Endpoints", "a:1,a:2,b:1 + 3 more...");
  }

  private static Map<String, String> row(List<Column> columns, String yaml) {
    ObjectNode object = Yaml.parse(yaml);
    return columns.stream()
        .collect(toMap(Column::name, column -> column.value().apply(object, NOW).asString()));
  }
}
