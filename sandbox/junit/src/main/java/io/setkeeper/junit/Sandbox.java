package io.setkeeper.junit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The process {@code setkeeper up -- setkeeper control}. It carries out requests, one a line. It
 * ends when its input does, so nothing is left if the tests' JVM is killed.
 */
final class Sandbox implements AutoCloseable {
  private static final int LINES_KEPT = 40;
  private static final int JAVA = 25;
  private static final long TIMEOUT_SECONDS = 60;

  private final Process process;
  private final PrintWriter requests;
  private final BufferedReader answers;
  private final Thread listener;
  private final Deque<String> words = new ArrayDeque<>();

  private Sandbox(Process process) {
    this.process = process;
    this.requests = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
    this.answers = process.inputReader(StandardCharsets.UTF_8);
    this.listener = new Thread(this::listen, "setkeeper");
    listener.setDaemon(true);
    listener.start();
  }

  /** Starts a replica set or a sharded cluster. The first request waits until it is healthy. */
  static Sandbox start(List<String> options) {
    String setkeeper = Program.unpacked().toString();
    List<String> command = new ArrayList<>(List.of(setkeeper, "up"));
    command.addAll(options);
    command.addAll(List.of("--", setkeeper, "control"));
    ProcessBuilder builder = new ProcessBuilder(command);
    if (Runtime.version().feature() == JAVA) {
      builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    }
    try {
      return new Sandbox(builder.start());
    } catch (IOException e) {
      throw new UncheckedIOException("setkeeper can't be started", e);
    }
  }

  /** Keeps the last lines for a failure, and shows which mongod runs and what is loaded. */
  private void listen() {
    try (BufferedReader lines = process.errorReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith("mongod: ") || line.startsWith("seed: ")) {
          System.err.println("setkeeper: " + line);
        }
        keep(line);
      }
    } catch (IOException ended) {
      keep("the output ends: " + ended);
    }
  }

  private void keep(String line) {
    synchronized (words) {
      words.add(line);
      if (words.size() > LINES_KEPT) {
        words.remove();
      }
    }
  }

  /**
   * Sends a request and waits for its answer.
   *
   * @throws IllegalStateException if it can't be carried out
   */
  synchronized String ask(String request) {
    try {
      requests.println(request);
      String answer = answers.readLine();
      if (answer == null) {
        throw new IllegalStateException("The sandbox has stopped.\n" + lastWords());
      }
      if (!answer.startsWith("ok ")) {
        throw new IllegalStateException(answer.replaceFirst("^error ", ""));
      }
      return answer.substring("ok ".length());
    } catch (IOException e) {
      throw new UncheckedIOException(lastWords(), e);
    }
  }

  private String lastWords() {
    try {
      listener.join(TimeUnit.SECONDS.toMillis(1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    synchronized (words) {
      return String.join("\n", words);
    }
  }

  /** Ends the sandbox, and waits until its files are deleted. */
  @Override
  public void close() {
    requests.close();
    try {
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroy();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
