package io.setkeeper.keeper;

import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.keeper.loop.ControlLoop;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A listener that reports once that this pod's mongod rejects the sidecar's credentials. */
final class AuthFailureReporter implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(AuthFailureReporter.class);

  private final Supplier<Optional<String>> refusal;
  private final Consumer<String> writeEvent;
  private Optional<String> reported = Optional.empty();

  /**
   * @param refusal why the mongod refuses the credentials; empty if it accepts them
   * @param writeEvent writes an Event; it does not block
   */
  AuthFailureReporter(Supplier<Optional<String>> refusal, Consumer<String> writeEvent) {
    this.refusal = refusal;
    this.writeEvent = writeEvent;
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    Optional<String> why = refusal.get();
    if (!why.equals(reported)) {
      reported = why;
      why.ifPresent(this::report);
    }
  }

  private void report(String why) {
    String restart =
        why.contains("MONGODB_PASSWORD")
            ? ". It reads these variables when it starts: after you have corrected the Secret, delete the pod"
            : "";
    String text =
        "The sidecar can't authenticate to this pod's mongod: %s%s".formatted(why, restart);
    log.warn("{}", text);
    writeEvent.accept(text);
  }
}
