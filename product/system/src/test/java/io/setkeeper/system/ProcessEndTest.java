package io.setkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ProcessEndTest {
  @Test
  void theWaitForAProcessThatRunsOnTimesOut() {
    assertThat(ProcessEnd.await(List.of(ProcessHandle.current()), Duration.ZERO)).isFalse();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aKilledProcessHasEndedAlthoughItsParentNeverReadsItsExitCode() throws IOException {
    Process parent = new ProcessBuilder("sh", "-c", "sleep 600 & echo $!; exec sleep 600").start();
    try (var output = parent.inputReader()) {
      ProcessHandle child = ProcessHandle.of(Long.parseLong(output.readLine())).orElseThrow();

      child.destroyForcibly();

      assertThat(ProcessEnd.await(List.of(child), Duration.ofMinutes(1))).isTrue();
    } finally {
      parent.destroyForcibly();
    }
  }
}
