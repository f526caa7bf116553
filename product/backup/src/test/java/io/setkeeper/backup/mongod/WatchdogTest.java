package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.backup.task.AbortedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class WatchdogTest {
  @TempDir private Path directory = Path.of("");

  private void start(String script) throws Exception {
    Path program = Files.writeString(directory.resolve("mongod"), "#!/bin/sh\n" + script);
    assertThat(program.toFile().setExecutable(true)).isTrue();
    Supervision limits = new Supervision(_ -> {}, Duration.ofSeconds(2), Duration.ZERO);
    CloneMongod.alone(program, directory, limits).close();
  }

  @Test
  void aMongodWithoutProgressIsEnded() {
    assertThatThrownBy(() -> start("exec sleep 100"))
        .isInstanceOf(AbortedException.class)
        .hasMessageContaining("has made no progress for 2 s");
  }

  @Test
  void aMongodThatLogsStepsMayTakeLonger() {
    String steps = "for i in 1 2 3 4 5; do echo '\"ctx\":\"initandlisten\"'; sleep 1; done; exit 7";

    assertThatThrownBy(() -> start(steps)).hasMessageContaining("stopped with exit code 7");
  }
}
