package io.setkeeper.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.e2e.history.Binding;
import io.setkeeper.e2e.history.Event;
import io.setkeeper.e2e.history.History;
import io.setkeeper.e2e.history.Workload;
import io.setkeeper.fixture.Node;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Background;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A running {@link Workload}, and its history with what the test does. Each event is saved at once,
 * in the journal's directory. Closing it ends the clients.
 *
 * <p>The clients run in the cluster's network, and reach the pods as an application does. A
 * port-forward would depend on the kubelet and the API server.
 */
final class Recording implements AutoCloseable {
  private static final int SOME_WRITES = 40;

  private final Journal journal;
  private final Process clients;
  private final PrintWriter input;
  private final PrintWriter file;
  private final Thread reader;
  private final List<Event> events = new ArrayList<>();
  private volatile String primary = "";

  /**
   * Starts the clients.
   *
   * @param w their write concern: {@code majority} or a number
   */
  Recording(Node node, Binding binding, String w, long seed, Journal journal) throws IOException {
    this.journal = journal;
    Path directory = Files.createDirectories(journal.directory());
    file = new PrintWriter(Files.newBufferedWriter(directory.resolve("history.jsonl")), true);
    clients =
        new ProcessBuilder(node.inside(Workload.command(w, seed)))
            .redirectError(directory.resolve("clients.log").toFile())
            .start();
    input = new PrintWriter(clients.outputWriter(UTF_8), true);
    input.println(binding.json());
    reader = Thread.ofPlatform().daemon().start(this::read);
  }

  private void read() {
    // The JVM prints its warnings here, too.
    clients
        .inputReader(UTF_8)
        .lines()
        .filter(line -> line.startsWith("{") && line.endsWith("}"))
        .map(Event::parse)
        .forEach(this::add);
  }

  synchronized void add(Event event) {
    events.add(event);
    file.println(event.json());
    if (event instanceof Event.Write write && write.outcome() == Event.Outcome.ACKNOWLEDGED) {
      primary = write.member();
    }
  }

  /** Records a fault that is in effect, and returns the time. */
  long fault(String what) {
    long now = System.currentTimeMillis();
    add(new Event.Fault(now, what));
    journal.note("Fault: " + what);
    return now;
  }

  void repair(String what) {
    add(new Event.Repair(System.currentTimeMillis(), what));
    journal.note("Repair: " + what);
  }

  Journal journal() {
    return journal;
  }

  /** The pod that has acknowledged the last write. */
  String primary() {
    return primary;
  }

  /** Makes the clients connect again, as after a restart of the application. */
  void reconnect(Binding binding) {
    input.println(binding.json());
  }

  /** Makes the consumer of the change stream discard its resume token. */
  void discardResumeToken() {
    input.println(Workload.NEW_STREAM);
  }

  /** Returns the history so far. */
  History history() {
    List<Event> copy;
    synchronized (this) {
      copy = List.copyOf(events);
    }
    return new History(copy);
  }

  /** Waits until some writes are acknowledged that start from now on. */
  void awaitWrites() {
    awaitWritesAfter(System.currentTimeMillis());
  }

  void awaitWritesAfter(long time) {
    await(
        "more writes",
        it -> it.acknowledged().filter(w -> w.start() > time).count() >= SOME_WRITES);
  }

  /** Waits for something in the history. Fails at once if the clients have ended. */
  void await(String what, Predicate<History> condition) {
    TestSet.patiently(what)
        .until(() -> {
          assertThat(clients.isAlive()).as("the clients run: see clients.log").isTrue();
          return condition.test(history());
        });
  }

  /** Stops the clients, lets them read all lists, and returns the whole history. */
  History finish() throws InterruptedException {
    input.close();
    assertThat(clients.waitFor(TestSet.TIMEOUT)).as("the clients have ended").isTrue();
    assertThat(clients.exitValue()).as("the clients' exit code: see clients.log").isZero();
    reader.join();
    return history();
  }

  @Override
  public void close() {
    try (file;
        input) {
      Background.kill(clients);
    }
  }
}
