package io.setkeeper.sandbox.node;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.controller.Note;
import io.setkeeper.sandbox.controller.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * The probes of one run of a container. The startup probe runs first. After it has succeeded, the
 * liveness and readiness probes run, each on its own thread. Without a readiness probe, the
 * container is ready as soon as it has started.
 */
final class Probes implements AutoCloseable {
  /** An observer of the container's started and ready state. */
  @FunctionalInterface
  interface Observer {
    void observed(boolean started, boolean ready);
  }

  private static final String READINESS = "Readiness";

  private final ObjectNode container;
  private final ActionTarget target;
  private final Observer observer;
  private final BiConsumer<String, Probe> unhealthy;
  private final List<Thread> threads = new ArrayList<>();
  private boolean closed;

  private Probes(
      ObjectNode container,
      ActionTarget target,
      Observer observer,
      BiConsumer<String, Probe> unhealthy) {
    this.container = container;
    this.target = target;
    this.observer = observer;
    this.unhealthy = unhealthy;
  }

  /**
   * Starts the probes.
   *
   * @param unhealthy called once with the probe and its kind, when the container must be killed
   */
  static Probes start(
      ObjectNode container,
      ActionTarget target,
      Observer observer,
      BiConsumer<String, Probe> unhealthy) {
    Probes probes = new Probes(container, target, observer, unhealthy);
    Optional<Probe> startup = Probe.of(container, "startupProbe");
    if (startup.isPresent()) {
      probes.spawn(
          "Startup",
          startup.get(),
          last(probes::begun),
          last(() -> unhealthy.accept("startup", startup.get())));
    } else {
      probes.begun();
    }
    return probes;
  }

  private void begun() {
    Optional<Probe> readiness = Probe.of(container, "readinessProbe");
    observer.observed(true, readiness.isEmpty());
    readiness.ifPresent(p ->
        spawn(
            READINESS,
            p,
            () -> observer.observed(true, true),
            () -> observer.observed(true, false)));
    Probe.of(container, "livenessProbe")
        .ifPresent(
            p -> spawn("Liveness", p, () -> {}, last(() -> unhealthy.accept("liveness", p))));
  }

  /** A final result: it interrupts its own thread, which ends the probe. */
  private static Runnable last(Runnable outcome) {
    return () -> {
      outcome.run();
      Thread.currentThread().interrupt();
    };
  }

  private synchronized void spawn(String kind, Probe probe, Runnable good, Runnable bad) {
    if (!closed) {
      threads.add(
          Threads.start(
              kind,
              () ->
                  (kind.equals(READINESS) ? probe.afterPortOpens(target) : probe)
                      .run(target, why -> warn(kind, why), good, bad)));
    }
  }

  private void warn(String kind, String failure) {
    String name = Json.text(container, "name");
    String message = "%s probe failed: %s".formatted(kind, failure);
    target.context().say(target.pod(), name, Note.Type.Warning, "Unhealthy", message);
  }

  @Override
  public synchronized void close() {
    closed = true;
    threads.forEach(Thread::interrupt);
  }
}
