package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A command on a terminal of its own, which {@code script} provides. */
final class Terminal implements AutoCloseable {
  private static final int CTRL_C = 3;

  private final Process process;
  private final BufferedReader output;
  private final StringBuilder said = new StringBuilder();

  private Terminal(Process process) {
    this.process = process;
    this.output = process.inputReader(StandardCharsets.UTF_8);
  }

  /** Restores SIGINT as at a terminal. A shell ignores it for tests that run in its background. */
  static ProcessBuilder heedingCtrlC(ProcessBuilder builder) {
    builder.command().addAll(0, List.of("perl", "-e", "$SIG{INT} = 'DEFAULT'; exec @ARGV"));
    return builder;
  }

  /** Starts the command. */
  static Terminal run(ProcessBuilder builder) throws IOException {
    String command =
        heedingCtrlC(builder).command().stream()
            .map(word -> "'" + word.replace("'", "'\\''") + "'")
            .collect(Collectors.joining(" "));
    ProcessBuilder onTerminal =
        new ProcessBuilder(List.of("script", "-qefc", "exec " + command, "/dev/null"))
            .redirectErrorStream(true);
    onTerminal.environment().putAll(builder.environment());
    onTerminal.environment().put("TERM", "xterm");
    return new Terminal(onTerminal.start());
  }

  /** Reads until a line has this text. */
  void awaitLine(String text) throws IOException {
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      said.append(line).append('\n');
      if (line.contains(text)) {
        return;
      }
    }
    throw new AssertionError("'" + text + "' does not come. It said: " + said);
  }

  /** Presses Ctrl-C, and returns everything that is written from then on. */
  String interrupt() throws IOException, InterruptedException {
    OutputStream keys = process.getOutputStream();
    keys.write(CTRL_C);
    keys.flush();
    String rest = output.lines().collect(Collectors.joining("\n"));
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    return rest;
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
