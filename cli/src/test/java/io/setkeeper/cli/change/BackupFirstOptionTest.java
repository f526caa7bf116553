package io.setkeeper.cli.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BackupFirstOptionTest {
  @Test
  void aScriptThatHasATerminalAndTypesNothingContinues() throws InterruptedException {
    assertThat(BackupFirstOption.answer(InputStream.nullInputStream(), Duration.ZERO)).isEmpty();
  }

  @Test
  void anEmptyLineIsAnAnswer() throws InterruptedException {
    InputStream typed = new ByteArrayInputStream("\n".getBytes(StandardCharsets.UTF_8));

    assertThat(BackupFirstOption.answer(typed, Duration.ZERO)).hasValue("");
  }
}
