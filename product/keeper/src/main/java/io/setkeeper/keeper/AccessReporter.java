package io.setkeeper.keeper;

import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.keeper.sharding.ClusterPass;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listener that reports the mongods and routers with which TLS or authentication keeps failing.
 * It only reads the results of existing probes, and writes one Event for each failure. Used by one
 * thread.
 */
final class AccessReporter implements ControlLoop.Listener, ClusterPass.Listener {
  private static final Logger log = LoggerFactory.getLogger(AccessReporter.class);

  /** A server that starts or stops also aborts handshakes, but not for this long. */
  static final Duration GRACE = Duration.ofSeconds(10);

  private record Failure(String server, AccessFailure.Kind kind) {}

  private final Consumer<EventRecorder.Note> events;
  private final String advice;
  private final InstantSource clock;
  private final Map<Failure, Instant> since = new HashMap<>();
  private final Set<Failure> reported = new HashSet<>();

  /**
   * @param clock a monotonic clock
   */
  AccessReporter(Consumer<EventRecorder.Note> events, String advice, InstantSource clock) {
    this.events = events;
    this.advice = advice;
    this.clock = clock;
  }

  /** The end of such an Event. The remedy depends on Secrets that a sidecar may not read. */
  static String advice(String namespace, String statefulSet) {
    return ". For the remedy, run: setkeeper status statefulset/%s -n %s"
        .formatted(statefulSet, namespace);
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    Map<Failure, String> failures = new HashMap<>();
    step.snapshot()
        .mongods()
        .forEach((pod, answer) -> {
          if (answer instanceof Mongod.Unknown(String why, _, AccessFailure access)) {
            access.kind().ifPresent(kind -> failures.put(new Failure(pod, kind), why));
          }
        });
    // AuthFailureReporter reports this one.
    failures.remove(new Failure(step.snapshot().self(), AccessFailure.Kind.AUTHENTICATION));
    see(failures);
  }

  @Override
  public void taken(ClusterPass pass) {
    see(
        pass.snapshot().catalog() instanceof Catalog.Unknown(String why, AccessFailure access)
            ? access
                .kind()
                .map(kind -> Map.of(new Failure("the routers", kind), why))
                .orElse(Map.of())
            : Map.of());
  }

  private void see(Map<Failure, String> failures) {
    Instant now = clock.instant();
    since.keySet().retainAll(failures.keySet());
    reported.retainAll(failures.keySet());
    failures.forEach((failure, why) -> {
      if (!now.isBefore(since.computeIfAbsent(failure, _ -> now).plus(GRACE))
          && reported.add(failure)) {
        report(failure, why);
      }
    });
  }

  private void report(Failure failure, String why) {
    String text =
        "The sidecar can't query %s, because %s: %s%s"
            .formatted(failure.server(), failure.kind().text(), why, advice);
    log.warn("{}", text);
    String reason =
        switch (failure.kind()) {
          case TLS -> "tls-handshake-failed";
          case AUTHENTICATION -> "login-refused";
        };
    events.accept(new EventRecorder.Note(true, reason, text));
  }
}
