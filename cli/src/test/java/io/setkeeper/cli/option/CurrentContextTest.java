package io.setkeeper.cli.option;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.Main;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.Run;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command as a process, beside a kubeconfig and without a sandbox. */
class CurrentContextTest {
  private static final String PODS = "GET /api/v1/namespaces/shop/pods";

  @AutoClose private final FakeApi api;
  private final Path home;
  private final Map<String, String> variables = new HashMap<>();

  /** The current context is in one file, and what it means is in another. */
  CurrentContextTest(@TempDir Path home) throws IOException {
    this.home = home;
    api =
        new FakeApi()
            .with(PODS + "/db-0", "{\"spec\": {\"containers\": [{\"name\": \"mongo\"}]}}")
            .with(PODS + "/db-0/log", "hello\n");
    Path rest = api.kubeconfig(home);
    Files.writeString(rest, Files.readString(rest).replace("current-context: prod", ""));
    Path current =
        Files.writeString(
            home.resolve("current"), "apiVersion: v1\nkind: Config\ncurrent-context: prod\n");
    variables.put("HOME", home.toString());
    variables.put("KUBECONFIG", current + File.pathSeparator + rest);
  }

  private Run run(String words) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of(words.split(" ", 0)));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().clear();
    builder.environment().putAll(variables);
    return Run.of(builder);
  }

  private void asksNobody(String words, String message) {
    Run run = run(words);
    assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG);
    assertThat(run.err()).contains("No sandbox is running in", message);
    assertThat(api.requests()).isEmpty();
  }

  @Test
  void aCommandThatReadsTakesTheContextAndItsNamespaceAndSaysSoOnStandardError() {
    Run logs = run("logs db-0").succeeded();

    assertThat(logs.out()).isEqualTo("hello\n");
    assertThat(logs.err()).contains("Using the current context prod (http://127.0.0.1:");
  }

  @Test
  void aGivenNamespaceWinsOverTheContexts() {
    assertThat(run("status -n bank").err())
        .contains("Using the current context prod", "There is no namespace 'bank'");
  }

  @Test
  void aCommandThatChangesSomethingNamesTheContextToAdd() {
    asksNobody("delete pod/db-0", "For the current context, add --context prod");
  }

  @Test
  void aSandboxThatAnOptionNamesHasNoSubstitute() {
    asksNobody("status --state " + home.resolve("box"), "Start one");
  }

  @Test
  void aSandboxThatAVariableNamesHasNoSubstitute() {
    variables.put("SETKEEPER_STATE", home.resolve("box").toString());

    asksNobody("status", "Start one");
  }

  @Test
  void theKubeconfigOfTheStoppedSandboxIsNoCluster() throws IOException {
    Path state = Files.createDirectories(home.resolve(".local/state/setkeeper"));
    variables.put("KUBECONFIG", api.kubeconfig(state).toString());

    asksNobody("status", "Start one");
  }

  @Test
  void theBuildHidesTheDevelopersKubeconfigFromUnitTestsAndIntegrationTests() throws IOException {
    assertThat(Files.readString(Path.of("../pom.xml")).split("<environmentVariables>", 0))
        .filteredOn(part -> part.contains("</environmentVariables>"))
        .hasSize(2)
        .allMatch(part -> part.contains("<KUBECONFIG>${project.build.directory}/no-kubeconfig<"));
    assertThat(Cli.launcher().builder().environment().get("KUBECONFIG")).endsWith("no-kubeconfig");
  }
}
