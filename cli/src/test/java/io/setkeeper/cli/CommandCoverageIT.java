package io.setkeeper.cli;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.CommandLog;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The last test of {@code .ci/run}, which reads the calls that the other tests have made. */
@Tag("commands")
class CommandCoverageIT {
  @Test
  void everyCommandAndModeHasRunWithARealMongod() throws IOException {
    CommandModes modes = new CommandModes();
    Set<String> used =
        CommandLog.read().stream().flatMap(call -> modes.usedBy(call).stream()).collect(toSet());

    assertThat(modes.all().stream().filter(mode -> !used.contains(mode)))
        .as(
            "the commands and modes without a test in .ci/run (CONTRIBUTING.md#which-test-runs-where)")
        .isEmpty();
  }
}
