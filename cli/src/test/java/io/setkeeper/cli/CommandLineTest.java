package io.setkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.remote.CommandException;
import io.setkeeper.sandbox.Sandbox;
import io.setkeeper.sandbox.SandboxSettings;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir private Path directory = Path.of("");

  private int run(String... args) {
    return Main.run(args, new PrintWriter(out, true), new PrintWriter(err, true));
  }

  @Test
  void anApiServerThatDoesNotAnswerIsNoFaultOfTheProgram() {
    assertThat(Main.explained(new ApiException(0, "request timed out")))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("does not answer: request timed out");
  }

  @Test
  void anUnknownCommandIsNamed() {
    assertThat(run("upp")).isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("Unknown command 'upp'").contains("setkeeper --help");
  }

  @Test
  void anUnknownOptionPointsToTheCommandsHelp() {
    assertThat(run("status", "--colour")).isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("--colour").contains("setkeeper status --help");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "explain", "uri", "kubeconfig", "down"})
  void aCommandThatNeedsASandboxSaysThatNoneRuns(String command) {
    assertThat(run(command, "--state", directory.toString())).isEqualTo(ExitCode.WRONG);
    assertThat(err.toString())
        .contains("No sandbox is running in " + directory)
        .doesNotContain("\tat ", "Exception");
  }

  @Test
  void aSandboxAndAClusterAtOnceAreRefused() {
    assertThat(run("explain", "--state", directory.toString(), "--context", "prod"))
        .isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("--state names a sandbox, and --context");
  }

  @Test
  void aKubeconfigThatIsNotThereIsNamed() {
    String file = directory.resolve("gone").toString();
    assertThat(run("explain", "--kubeconfig", file)).isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains(file + " does not exist");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "12 s", "-1", "5x", "99h"})
  void anInvalidTimeoutIsRefused(String time) {
    assertThat(run("up", "--state", directory.toString(), "--timeout", time))
        .isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("--timeout");
  }

  @Test
  void theHelpListsOnlyTheCommandsForUsers() {
    assertThat(run("--help")).isZero();
    assertThat(out.toString())
        .contains("up", "status", "scale", "delete", "logs", "uri", "kubeconfig", "down")
        .contains("install", "uninstall", "completion")
        .doesNotContainPattern("(?m)^ *(serve|train|control) ");
  }

  @Test
  void everyCommandHasAHelp() {
    for (String command : Setkeeper.visibleCommands().getSubcommands().keySet()) {
      assertThat(run(command, "--help")).as(command).isZero();
    }
    assertThat(out.toString()).contains("--timeout", "--watch", "--replicas", "--volumes");
  }

  @Test
  void theCompletionHasTheCommandsAndTheirOptionsButNoHiddenOnes() {
    assertThat(run("completion", "bash")).isZero();
    assertThat(out.toString())
        .contains("modernize", "'--storage-class'", "complete -F _complete_setkeeper")
        .doesNotContain("_setkeeper_train");
  }

  @Test
  void aCommandAndDetachAreNotCombined() {
    assertThat(run("up", "--detach", "--", "true")).isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("--detach and -- COMMAND");
  }

  @Test
  void moreReplicasThanASetMayHaveMembersAreRefused() {
    assertThat(
            run("scale", "statefulset/mongo", "--replicas=9999", "--state", directory.toString()))
        .isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("--replicas=9999").contains("50");
  }

  @Test
  void onlyAPodIsReplaced() {
    assertThat(run("replace", "statefulset/mongo", "--state", directory.toString()))
        .isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("does not work on a statefulset", "Write pod/NAME");
  }

  @Test
  void volumesWithoutASizeAreRefused() {
    assertThat(run("resize", "--state", directory.toString())).isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("--storage 200Gi");
    assertThat(run("resize", "--storage=200GB", "--state", directory.toString()))
        .isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("--storage 200GB is not a size");
  }

  @Test
  void aDirectoryWithVolumesAloneIsNotASandbox() throws Exception {
    Path data = Files.createDirectories(directory.resolve("volumes")).resolve("data.txt");
    Files.writeString(data, "mine");

    assertThat(run("down", "--volumes", "--state", directory.toString())).isEqualTo(ExitCode.WRONG);
    assertThat(data).exists();
  }

  @Test
  void aDirectoryWithOtherFilesIsNotAStateDirectory() throws Exception {
    Files.writeString(directory.resolve("letter.txt"), "Dear");
    int code = run("down", "--volumes", "--state", directory.toString());

    assertThat(code).isEqualTo(ExitCode.WRONG);
    assertThat(directory.resolve("letter.txt")).exists();
  }

  @Test
  void downKeepsTheVolumesOnlyForMissingWritesOfASetThatExists() throws Exception {
    Path state = directory.resolve("state");
    Sandbox.start(new SandboxSettings(state, List.of())).close();
    Path sets = Files.createDirectories(state.resolve("objects/statefulsets.apps/default"));
    Files.writeString(sets.resolve("shop.json"), "{}");
    Path shop = Files.createDirectories(state.resolve("final-archives/default/shop"));
    Path deleted = Files.createDirectories(state.resolve("final-archives/deleted/shop"));
    Files.writeString(deleted.resolve("shop-0"), "INCOMPLETE Writes are missing");

    Files.writeString(shop.resolve("shop-0"), "INCOMPLETE Writes are missing");
    assertThat(run("down", "--volumes", "--state", state.toString())).isEqualTo(ExitCode.WRONG);

    Files.writeString(shop.resolve("shop-0"), "");
    assertThat(run("down", "--volumes", "--state", state.toString())).isEqualTo(ExitCode.OK);
    assertThat(out.toString()).contains("Warning: default/shop", "Warning: deleted/shop");
    assertThat(state).doesNotExist();
  }

  /** {@code serve} logs to its own output, so there is no server.log. */
  @Test
  void aSandboxThatServeCreatedCanBeDeletedToo() throws Exception {
    Path state = directory.resolve("state");
    Sandbox.start(new SandboxSettings(state, List.of())).close();

    assertThat(run("down", "--volumes", "--state", state.toString())).isEqualTo(ExitCode.OK);
    assertThat(state).doesNotExist();
  }
}
