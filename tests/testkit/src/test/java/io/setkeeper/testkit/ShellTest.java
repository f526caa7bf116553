package io.setkeeper.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Finding and running printed commands, with a script in place of the CLI. */
class ShellTest {
  private final Shell shell =
      Shell.of(
          new Cli(
                  () -> new ProcessBuilder("sh", "-c", "printf '[%s]' $WHO \"$@\"", "sh"),
                  List.of("--state", "here"),
                  Run.SHORT)
              .with(Map.of("WHO", "ann")));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\nNext",
        ".",
        ". Next",
        "; or",
        ", then",
        "`",
        ")",
        " (a)",
        "  # a",
        " [a-rule]"
      })
  void aCommandEndsWhereTheTextContinues(String after) {
    assertThat(shell.follow("Run setkeeper up -f 'a, b.yaml' 8.0" + after, "setkeeper up"))
        .isEqualTo("[ann][up][-f][a, b.yaml][8.0]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kubectl apply -f .",
        "kubectl get \\\n  pods | wc",
        "kubectl patch -p \"{\\\"a\\\": 1}\"",
        "kubectl --kubeconfig $(setkeeper kubeconfig) get pods",
        "kubectl apply -f - <<'END'\nkind: Pod\nEND"
      })
  void theSyntaxOfTheShellStaysInACommand(String command) {
    assertThat(Printed.commands("Run: " + command + "\nNext", "kubectl")).containsExactly(command);
  }

  @Test
  void aBlockIsFoundByItsContent() {
    String page = "```yaml\nb: 1\n```\n```sh\na\n```\n1. Run\n   ```sh\n   b\n   c\n   ```\n";

    assertThat(Printed.block(page, "b")).isEqualTo("b\nc");
  }

  @Test
  void aMissingCommandFailsTheTest() {
    assertThatThrownBy(() -> shell.follow("Run setkeeper down", "setkeeper down", "--volumes"))
        .hasMessageContainingAll("--volumes", "Run setkeeper down");
  }

  @Test
  void aFailureInAPipelineFailsTheScript() {
    assertThat(shell.run("false | cat\ntrue").exitCode()).isEqualTo(1);
  }
}
