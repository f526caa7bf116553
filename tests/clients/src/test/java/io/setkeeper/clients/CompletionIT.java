package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The completion in a zsh that a user types into. */
class CompletionIT {
  /**
   * Starts a shell on a terminal of its own, presses the tab key, and waits for the whole word. The
   * prompt is split so that its own echo does not count.
   */
  private static final String TYPE =
      """
      zmodload zsh/zpty
      zpty shell zsh -f -i
      zpty -w shell "PS1='rea''dy> '; fpath=($1 \\$fpath); autoload -Uz compinit; compinit -u -D"
      zpty -r shell said '*ready> *'
      zpty -w -n shell $'setkeeper stat\\t'
      zpty -r shell said '*setkeeper status*'
      zpty -w -n shell $'--wat\\t'
      zpty -r shell said '*--watch*'
      print completed
      """;

  @Test
  void zshCompletesCommandsAndOptions(@TempDir Path directory) throws IOException {
    Run script = Run.of(Checkout.ROOT, Map.of(), List.of("./setkeeper", "completion", "zsh"));
    Files.writeString(directory.resolve("_setkeeper"), script.succeeded().out());

    Run typed =
        Run.of(directory, Map.of(), List.of("zsh", "-fc", TYPE, "type", directory.toString()));

    assertThat(typed.succeeded().out()).isEqualTo("completed\n");
    assertThat(typed.err()).isEmpty();
  }
}
