package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The result of bad input: one clear message, exit code 2, no stack trace, and no process left
 * running. These commands need the built distribution. The others are tested inside the JVM.
 */
class BadInputIT {
  private static final String SERVICE =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: nowhere}
      spec: {clusterIP: None, selector: {app: db}}
      ---
      """;
  private static final String SET =
      """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: nowhere
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec: {containers: [{name: db, image: mongo, command: [mongod, --replSet, rs0]}, SIDECAR]}
      """
          .replace("SIDECAR", "{name: s, image: cvallance/mongo-k8s-sidecar, env: [LABELS]}")
          .replace("LABELS", "{name: MONGO_SIDECAR_POD_LABELS, value: app=db}");

  @TempDir private Path directory = Path.of("");
  private Cli setkeeper = Cli.sandbox(directory, directory);

  @BeforeEach
  void fresh() {
    setkeeper = Cli.sandbox(directory, directory.resolve("state")).asProcess();
  }

  private void isRefused(String words, String... args) {
    Run result = setkeeper.run(args);

    assertThat(result.exitCode()).as(result.out()).isEqualTo(2);
    assertThat(result.out()).contains(words).doesNotContain("\tat ").doesNotContain("Exception");
    assertThat(ProcessHandle.allProcesses().flatMap(BadInputIT::commandLine))
        .noneMatch(line -> line.contains(setkeeper.state().toString()));
  }

  private void fileIsRefused(String words, String text) throws IOException {
    Path file = Files.writeString(directory.resolve("set.yaml"), text);
    isRefused(words, "up", "--detach", "--mongod", "standin", "-f", file.toString());
  }

  private static Stream<String> commandLine(ProcessHandle process) {
    return process.info().commandLine().stream();
  }

  @Test
  void aMissingFile() {
    isRefused("gone.yaml", "up", "--detach", "-f", "gone.yaml");
  }

  @Test
  void aServiceThatExistsNowhere() throws IOException {
    fileIsRefused("service 'nowhere'", SET);
  }

  @Test
  void aHookAtTheWrongPlaceOfItsFile() throws IOException {
    String set = SET.replace("spec: {containers", "spec: {lifecycle: {preStop: {}}, containers");
    fileIsRefused("unknown field \"spec.template.spec.lifecycle\"", SERVICE + set);
  }

  @Test
  void aMongodThatIsNotThere() {
    isRefused("/no/such/mongod", "up", "--detach", "--mongod", "/no/such/mongod");
  }

  @Test
  void aStateDirectoryThatCannotBeMade() throws IOException {
    Files.writeString(directory.resolve("state"), "a file");
    isRefused(directory.resolve("state").toString(), "up", "--detach", "--mongod", "standin");
  }

  @Test
  void aStateDirectoryWithOtherFiles() throws IOException {
    Files.createDirectories(directory.resolve("state"));
    Files.writeString(directory.resolve("state/letter.txt"), "Dear");
    isRefused("is not empty", "up", "--detach", "--mongod", "standin");
  }

  @Test
  void aRestoreAsksForTheBackupImageBeforeItReadsAnything() {
    String sidecar = "registry.example/db/helper:1";
    Run refused =
        setkeeper
            .bare()
            .run(
                "restore",
                "--from=" + directory,
                "--to=latest",
                "--kubeconfig=" + directory.resolve("none"),
                "--sidecar-image=" + sidecar);

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.out()).contains(sidecar, "--backup-image IMAGE");
  }

  @Test
  void backupsOfTheStandIn() {
    String backups = directory.resolve("backups").toString();
    isRefused(
        "the stand-in has no oplog", "up", "--detach", "--mongod", "standin", "--backup", backups);
  }
}
