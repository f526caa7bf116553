package io.setkeeper.simulator.keeper;

import io.setkeeper.simulator.time.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The remote calls of a process. An answer finds the process in its current state: a dead process
 * ignores it, and a frozen one handles it after the thaw.
 */
final class RemoteCalls {
  private final SimulationContext context;
  private final String place;
  private final List<Runnable> kept = new ArrayList<>();
  private boolean dead;
  private boolean frozen;
  private long runsSince;

  RemoteCalls(SimulationContext context, String place) {
    this.context = context;
    this.place = place;
    this.runsSince = context.timeline().now();
  }

  void die() {
    dead = true;
    kept.clear();
  }

  boolean dead() {
    return dead;
  }

  boolean frozen() {
    return frozen;
  }

  /** Returns whether the process has run all the time since a moment. */
  boolean hasRunSince(long moment) {
    return !dead && !frozen && runsSince <= moment;
  }

  void freeze() {
    frozen = true;
  }

  void thaw() {
    frozen = false;
    runsSince = context.timeline().now();
    List<Runnable> due = List.copyOf(kept);
    kept.clear();
    due.forEach(this::take);
  }

  /**
   * Runs something in {@code millis} milliseconds, if the process is still alive. If it is frozen
   * then, it runs after the thaw.
   */
  void after(long millis, Runnable what) {
    context.timeline().after(millis, () -> take(what));
  }

  private void take(Runnable what) {
    if (frozen) {
      kept.add(what);
    } else if (!dead) {
      what.run();
    }
  }

  /** A call that waits for its answer or its time-out. */
  private static final class Pending {
    private boolean over;
  }

  /** The service at the place that is called. It answers through the consumer, or never. */
  interface Service<T> {
    void ask(Consumer<T> answer);
  }

  /**
   * Calls a place.
   *
   * @param timeout the time-out in milliseconds, after which {@code then} receives an empty result
   */
  <T> void call(String to, long timeout, Service<T> service, Consumer<Optional<T>> then) {
    Pending pending = new Pending();
    Network network = context.network();
    Consumer<T> reply =
        answer ->
            network.send(to, place, () -> take(() -> end(pending, Optional.of(answer), then)));
    network.send(place, to, () -> service.ask(reply));
    after(timeout, () -> end(pending, Optional.empty(), then));
  }

  private static <T> void end(Pending pending, Optional<T> answer, Consumer<Optional<T>> then) {
    if (!pending.over) {
      pending.over = true;
      then.accept(answer);
    }
  }
}
