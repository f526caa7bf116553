package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test that the commands of the first pages work. A shell runs them one after the other. */
@Tag("long")
class ReadmeIT {

  private static final String UP = "./setkeeper up";
  private static final String UNDO = "./setkeeper undo";
  private static final String VERIFY = "mvn verify";

  @Test
  @Needs({Need.MONGOD, Need.RESTIC, Need.MONGOSH})
  void theReadmesDropIsUndoneByThePrintedCommand(@TempDir Path directory) throws IOException {
    List<String> commands = Readme.named("README.md").commands();
    assertThat(commands).anyMatch(command -> command.startsWith(UNDO));

    type(commands.stream().map(ReadmeIT::forThisRun).toList(), directory);
  }

  @Test
  void theCommandsOfTheQuickstartWork(@TempDir Path directory) throws IOException {
    type(Readme.named("docs/start/quickstart.md").commands(), directory);
  }

  /** Uses the test's mongod, and the {@code undo} command that {@code backup log} has printed. */
  private static String forThisRun(String command) {
    if (command.startsWith(UP)) {
      return "export TMPDIR=$XDG_STATE_HOME\n" + command + " --mongod " + Cli.MONGOD;
    }
    if (command.startsWith(UNDO)) {
      return """
      ./$(grep -o 'setkeeper undo .*' $TMPDIR/log)
      mongosh "$uri" --quiet --eval 'db.orders.countDocuments()' | grep -x 2\
      """;
    }
    return command.equals("./setkeeper backup log") ? command + " | tee $TMPDIR/log" : command;
  }

  private static void type(List<String> commands, Path directory) throws IOException {
    Path script = Files.writeString(directory.resolve("page.sh"), script(commands));
    var state = Map.of("XDG_STATE_HOME", directory.toString());

    Run run = Run.of(Checkout.ROOT, state, List.of("bash", script.toString()));

    assertThat(run.exitCode()).as(run.toString()).isZero();
  }

  /**
   * The script that runs the commands. {@code mvn verify} is left out, because that build runs this
   * test. {@code ./setkeeper up} keeps its terminal busy, so it runs in the background, and the
   * other commands start once the set is healthy. If a command fails, nothing is left running.
   */
  private static String script(List<String> commands) {
    String start = "set -eux\ntrap './setkeeper down --volumes || true' EXIT\n";
    String up =
        """
        %s 2>&1 | tee "$XDG_STATE_HOME/up.log" &
        for i in {1..150}; do
          sleep 2; grep -q 'is healthy' "$XDG_STATE_HOME/up.log" && ./setkeeper status && break
        done\
        """
            .formatted(UP);
    return commands.stream()
        .filter(command -> !command.equals(VERIFY))
        .map(command -> command.equals(UP) ? up : command)
        .collect(Collectors.joining("\n", start, "\nwait\n"));
  }
}
