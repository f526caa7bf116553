package io.setkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class SignalsTest {
  @Test
  void anInterruptedThreadStillSendsItsSignal() throws IOException, InterruptedException {
    Process process = new ProcessBuilder("sleep", "30").start();

    Thread.currentThread().interrupt();
    Signals.send("KILL", process.pid());

    assertThat(Thread.interrupted()).isTrue();
    assertThat(process.waitFor()).isEqualTo(137);
  }
}
