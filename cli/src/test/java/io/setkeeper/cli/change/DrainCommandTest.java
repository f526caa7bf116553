package io.setkeeper.cli.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class DrainCommandTest {
  @Test
  void theRemovalIsAllowedHeldOrLeftAsItIs() {
    assertThat(removes("--remove")).contains(true);
    assertThat(removes("--no-remove")).contains(false);
    assertThat(removes("--ignore-room")).isEmpty();
  }

  private static Optional<Boolean> removes(String option) {
    CommandLine command = new CommandLine(new DrainCommand.Shard());
    command.parseArgs("shop-shard-1", option);
    return command.getCommandSpec().findOption("--remove").getValue();
  }
}
