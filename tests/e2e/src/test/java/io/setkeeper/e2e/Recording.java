package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.e2e.history.Event;
import io.setkeeper.e2e.history.History;
import io.setkeeper.e2e.history.Workload;
import io.setkeeper.fixture.Route;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Background;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * A running {@link Workload}, and its history with the faults of the test. Closing it ends the
 * clients and saves the history.
 *
 * <p>The clients run in the cluster's network, and reach the pods as an application does. A
 * port-forward would depend on the kubelet and the API server.
 */
final class Recording implements AutoCloseable {
  private final Background clients;
  private final Path file;
  private final List<Event> events = new ArrayList<>();
  private int parsed;

  private Recording(Background clients, Path file) {
    this.clients = clients;
    this.file = file;
  }

  /**
   * Starts the clients.
   *
   * @param w their write concern: {@code majority} or a number
   */
  static Recording start(TestSet set, String w, long seed, Path file) {
    Route route = Route.inside(set);
    List<String> command = new ArrayList<>(route.launcher());
    command.addAll(Workload.command(route.uri(), w, seed));
    return new Recording(Background.start(new ProcessBuilder(command)), file);
  }

  /** Records a fault that is in effect, and returns the time. */
  synchronized long fault(String what) {
    long now = System.currentTimeMillis();
    events.add(new Event.Fault(now, what));
    System.out.println("History: " + what);
    return now;
  }

  synchronized void repair(String what) {
    events.add(new Event.Repair(System.currentTimeMillis(), what));
    System.out.println("History: " + what);
  }

  /** Returns the history so far. The last line counts only when it is complete. */
  synchronized History history() {
    String out = clients.out();
    int complete = out.lastIndexOf('\n') + 1;
    out.substring(parsed, complete)
        .lines()
        // The JVM prints its warnings here, too.
        .filter(line -> line.startsWith("{"))
        .map(Event::parse)
        .forEach(events::add);
    parsed = complete;
    return new History(events);
  }

  /** Waits until a hundred writes are acknowledged that start from now on. */
  void awaitWrites() {
    long now = System.currentTimeMillis();
    await("more writes", it -> it.acknowledged().filter(w -> w.start() > now).count() >= 100);
  }

  /** Waits for something in the history. Fails at once if the clients have ended. */
  void await(String what, Predicate<History> condition) {
    TestSet.patiently(what)
        .until(
            () -> {
              assertThat(clients.process().isAlive())
                  .as(() -> "the clients run: " + clients.err())
                  .isTrue();
              return condition.test(history());
            });
  }

  /** Stops the clients, lets them read all lists, and returns the whole history. */
  History finish() {
    assertThat(clients.endsWithin(TestSet.TIMEOUT)).as("the clients have ended").isTrue();
    assertThat(clients.process().exitValue()).as("their exit code: %s", clients.err()).isZero();
    return history();
  }

  @Override
  public void close() throws IOException {
    try (clients) {
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      Files.write(file, history().events().stream().map(Event::json).toList());
    }
  }
}
