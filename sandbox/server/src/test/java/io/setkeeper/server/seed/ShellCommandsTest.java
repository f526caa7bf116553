package io.setkeeper.server.seed;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellCommandsTest {
  @Test
  void commandsBecomeCallsInTheSameLines() {
    assertThat(ShellCommands.asCalls("use shop\r\n// it's\n  use 'a-b' // c\nf(); use c; show dbs"))
        .isEqualTo(
            "use(\"shop\");\r\n// it's\nuse(\"a-b\");// c\nf();use(\"c\");;print(show(\"dbs\"));");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "use('shop')",
        "use ('shop')",
        "user = 1",
        "a = `\nuse caution\n`",
        "/*\nuse shop\n*/",
        "a = 'hot; use gloves;'",
        "a = \"\\\"; use gloves;\"",
        "let show\nshow =1"
      })
  void javaScriptStaysAsItIs(String script) {
    assertThat(ShellCommands.asCalls(script)).isEqualTo(script);
  }

  @Test
  void aMalformedCommandCannotHideTheRestOfTheScript() {
    assertThat(ShellCommands.asCalls("use my shop\nf()")).startsWith(";use my shop");
  }
}
