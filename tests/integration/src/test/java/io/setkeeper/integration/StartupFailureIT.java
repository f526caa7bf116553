package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * What the CLI says when a set can't start or is stopped: the cause, the remedy, and a command that
 * works.
 */
@Tag("long")
class StartupFailureIT {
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
            - name: sidecar
              image: cvallance/mongo-k8s-sidecar
              env:
              - {name: MONGO_SIDECAR_POD_LABELS, value: app=tea}
              - {name: KUBERNETES_MONGO_SERVICE_NAME, value: tea}
      """;

  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  private final Cli setkeeper = set.cli();
  private final Path directory = set.directory();

  private Run up(String manifests) throws IOException {
    Path file = Files.writeString(directory.resolve("tea.yaml"), manifests);
    return setkeeper.run("up", "--detach", "--mongod", "standin", "-f", file.toString());
  }

  @Test
  void aMongodThatEndsAgainAndAgainLeavesItsLogBehind() throws IOException {
    Run result = up(SET.replace("--replSet, rs0", "--replSet, rs0, --nosuchflag"));

    assertThat(result.exitCode()).as(result.out()).isEqualTo(2);
    assertThat(result.out()).contains("mongod keeps crashing", "'--nosuchflag'");
    assertThat(Shell.of(setkeeper).follow(result.out(), "setkeeper logs"))
        .contains("unrecognised option '--nosuchflag'");
  }

  @Test
  void aMongodWithoutReplSetThatEndsAgainAndAgainIsAFailureToo() throws IOException {
    Run result = up(SET.replace("--replSet, rs0", "--nosuchflag"));

    assertThat(result.exitCode()).as(result.out()).isEqualTo(2);
    assertThat(result.out()).contains("keeps crashing");
  }

  @Test
  void anOptionThatMongodRefusesLaterIsNamedByStatusExplainDecisionAndEvent() throws IOException {
    String why = "because it does not accept its options: unrecognised option '--nosuchflag'";
    up(SET).succeeded();

    set.client()
        .apps()
        .statefulSets()
        .inNamespace("default")
        .withName("tea")
        .edit(tea -> {
          Container mongod = Containers.named(tea.getSpec().getTemplate().getSpec(), "mongod");
          mongod.setCommand(List.of("mongod", "--replSet", "rs0", "--nosuchflag"));
          mongod.setTerminationMessagePolicy("FallbackToLogsOnError");
          return tea;
        });

    Status.await(
        setkeeper,
        status ->
            status.path("problems").findValuesAsString("cause").toString().contains(why)
                && status.path("keeper").path("reason").asString().contains(why));
    assertThat(setkeeper.ok("explain")).contains("unknown: it exited " + why, "Correct them in");
    TestSet.patiently("the Event")
        .untilAsserted(() ->
            assertThat(set.events())
                .filteredOn(event -> event.getReason().equals("MongodEnded"))
                .filteredOn(event -> event.getInvolvedObject().getName().equals("tea-0"))
                .anyMatch(event -> event.getMessage().contains(why)));
  }

  @Test
  void membersWhoseNamesDoNotResolveAreExplained() throws IOException {
    Run result = up(SET + "        - {name: KUBERNETES_CLUSTER_DOMAIN, value: my.org}\n");

    assertThat(result.exitCode()).as(result.out()).isEqualTo(2);
    assertThat(result.out()).contains("the members' names do not resolve", "sidecars use my.org");
  }

  @Test
  void zeroReplicasAreNoFailure() throws IOException {
    Run result = up(SET.replace("replicas: 1", "replicas: 0"));

    assertThat(result.exitCode()).as(result.out()).isZero();
    assertThat(result.out()).contains("it has 0 replicas, so no member runs");
  }

  @Test
  void upPromisesNoDataAfterAnotherTerminalHasDeletedIt() throws IOException {
    Path file = Files.writeString(directory.resolve("tea.yaml"), SET);
    try (Background up =
        Background.start(setkeeper.builder("up", "--mongod", "standin", "-f", file.toString()))) {
      Awaitility.await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> up.out().contains("Ctrl-C stops the sandbox"));

      setkeeper.ok("down", "--volumes");

      assertThat(up.endsWithin(Duration.ofMinutes(2))).isTrue();
      assertThat(up.out()).endsWith("The sandbox is stopped.\n");
      assertThat(up.process().exitValue()).as(up.err()).isZero();
    }
  }

  @Test
  void ctrlCAtATerminalEndsTheSandboxWithoutAnError() throws Exception {
    Path file = Files.writeString(directory.resolve("tea.yaml"), SET);
    ProcessBuilder up = setkeeper.builder("up", "--mongod", "standin", "-f", file.toString());
    try (Terminal terminal = Terminal.run(up)) {
      terminal.awaitLine("Ctrl-C stops the sandbox");

      assertThat(terminal.interrupt())
          .contains("The sandbox is stopped; its data stays in")
          .doesNotContain("bug", "Exception", "not healthy");
    }
    assertThat(List.of(".local", ".cache"))
        .noneMatch(name -> Files.exists(directory.resolve(name)));
  }
}
