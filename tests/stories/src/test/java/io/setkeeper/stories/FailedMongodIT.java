package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Event;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Why a mongod is down, in everything that a person may look at. */
@Tag("long")
class FailedMongodIT {
  private static final String SET =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: tea}
      spec: {clusterIP: None, selector: {app: tea}, ports: [{port: 27017}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: tea}
      spec:
        serviceName: tea
        replicas: 1
        selector: {matchLabels: {app: tea}}
        template:
          metadata: {labels: {app: tea}}
          spec:
            containers:
            - name: mongod
              image: mongo:7.0
              command: [mongod, --replSet, rs0]
              terminationMessagePolicy: FallbackToLogsOnError
            - name: sidecar
              image: cvallance/mongo-k8s-sidecar
              env:
              - {name: MONGO_SIDECAR_POD_LABELS, value: app=tea}
      """;
  private static final String WHY =
      "because it does not accept its options: unrecognised option '--nosuchflag'";

  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  private final Cli setkeeper = set.cli();

  @Test
  void anOptionThatMongodRefusesIsNamedByStatusExplainDecisionAndEvent() throws IOException {
    Path file = Files.writeString(set.folder().resolve("tea.yaml"), SET);
    setkeeper.ok("up", "--detach", "--mongod", "standin", "-f", file.toString());
    set.client()
        .apps()
        .statefulSets()
        .inNamespace("default")
        .withName("tea")
        .edit(
            tea -> {
              tea.getSpec()
                  .getTemplate()
                  .getSpec()
                  .getContainers()
                  .getFirst()
                  .setCommand(List.of("mongod", "--replSet", "rs0", "--nosuchflag"));
              return tea;
            });

    Status.await(
        setkeeper,
        status ->
            status.path("problems").findValuesAsString("cause").toString().contains(WHY)
                && status.path("keeper").path("reason").asString().contains(WHY));
    assertThat(setkeeper.ok("explain")).contains("unknown: it exited " + WHY, "Correct them in");
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(ends()).anyMatch(text -> text.contains(WHY)));
  }

  private List<String> ends() {
    return set.events().stream()
        .filter(event -> event.getReason().equals("MongodEnded"))
        .filter(event -> event.getInvolvedObject().getName().equals("tea-0"))
        .map(Event::getMessage)
        .toList();
  }
}
