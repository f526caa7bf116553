package io.setkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CommandModesTest {
  private final CommandModes modes = new CommandModes();

  @Test
  void commandsAndTheirSwitchesAreModes() {
    assertThat(modes.all())
        .contains(
            "shard",
            "auth off",
            "resize --new-volumes",
            "restore --collection",
            "rotate certificates --new-ca")
        .doesNotContain("auth", "version", "resize --storage", "resize --dry-run", "at --new-ca");
  }

  @Test
  void theListsOfExceptionsNameOnlyWhatTheCliHas() {
    List<String> known = modes.commandsAndOptions().toList();

    assertThat(known)
        .containsAll(CommandModes.WITHOUT_MONGOD)
        .containsAll(CommandModes.FILE_WRITERS)
        .containsAll(CommandModes.UNTESTABLE)
        .containsAll(CommandModes.MORE_MODES);
    assertThat(known)
        .flatMap(it -> List.of(it, it.replaceFirst(".* ", "")))
        .containsAll(CommandModes.NO_MODES);
  }

  @Test
  void aCallCountsForItsCommandAndItsOptionsByTheirLongNames() {
    assertThat(
            modes.usedBy(List.of("auth", "on", "-f", "shop", "--ignore-clients", "--timeout=1m")))
        .containsExactlyInAnyOrder(
            "auth on", "auth on --filename", "auth on --ignore-clients", "auth on --timeout");
    assertThat(modes.usedBy(List.of("up", "--", "status", "--auth"))).containsExactly("up");
    assertThat(modes.usedBy(List.of("resize", "--new-volumes", "--dry-run"))).isEmpty();
  }
}
