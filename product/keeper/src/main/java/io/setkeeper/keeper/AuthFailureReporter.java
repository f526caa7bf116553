package io.setkeeper.keeper;

import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.Mongod;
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

  private final Supplier<Optional<Mongod.Unknown>> refusal;
  private final Consumer<String> writeEvent;
  private Optional<Mongod.Unknown> reported = Optional.empty();

  /**
   * @param refusal why the mongod refuses the credentials; empty if it accepts them
   * @param writeEvent writes an Event; it does not block
   */
  AuthFailureReporter(Supplier<Optional<Mongod.Unknown>> refusal, Consumer<String> writeEvent) {
    this.refusal = refusal;
    this.writeEvent = writeEvent;
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    Optional<Mongod.Unknown> why = refusal.get();
    if (!why.equals(reported)) {
      reported = why;
      why.ifPresent(this::report);
    }
  }

  private void report(Mongod.Unknown failure) {
    String restart =
        failure.access() == AccessFailure.WRONG_CREDENTIALS
            ? ". It reads these variables when it starts: after you have corrected the Secret, delete the pod"
            : "";
    String text =
        "The sidecar can't authenticate to this pod's mongod: %s%s"
            .formatted(failure.why(), restart);
    log.warn("{}", text);
    writeEvent.accept(text);
  }
}
