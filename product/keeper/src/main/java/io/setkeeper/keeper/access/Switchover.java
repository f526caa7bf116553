package io.setkeeper.keeper.access;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.SessionLoss;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.WriteDrain;
import io.setkeeper.observe.AddressResolver;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The step-down of this pod's mongod. While the set begins or ceases to require authentication, the
 * successor may not recognize a retried write. Then the writes are drained first ({@link
 * WriteDrain}).
 *
 * @param own the address of this pod's mongod
 * @param warn writes an Event, because this pod's log is about to end
 */
record Switchover(Mongods mongods, HostPort own, Consumer<String> warn) {
  private static final Logger log = LoggerFactory.getLogger(Switchover.class);

  /**
   * Steps a primary down during a migration, and lets it run for election again. If the migration
   * were reversed within the step-down period, MongoDB could otherwise choose a successor that
   * refuses, and writes would wait for the election timeout.
   */
  Outcome stepDownReversibly(HostPort primary) {
    Outcome outcome = mongods.stepDown(primary);
    if (outcome instanceof Outcome.Done) {
      var _ = mongods.freeze(primary, Duration.ZERO);
    }
    return outcome;
  }

  Outcome stepDown(Snapshot snapshot) {
    if (snapshot.join().filter(it -> !it.phase().takesOver()).isPresent()
        && snapshot.selfPod().filter(Pod::terminating).isEmpty()) {
      return stepDownReversibly(own);
    }
    SessionLoss loss =
        snapshot.selfPod().filter(Pod::terminating).isPresent() ? loss(snapshot) : SessionLoss.NONE;
    if (loss == SessionLoss.NONE) {
      return mongods.stepDown(own);
    }
    WriteDrain.Result result = mongods.drainAndStepDown(own);
    if (result.risk().isEmpty()) {
      log.info(
          "Drained the writes before the step-down: the members' authentication modes may differ");
    } else if (loss == SessionLoss.UNKNOWN) {
      log.info(
          "A member's authentication mode is not known, and the writes are not drained: {}",
          result.risk().get());
    } else {
      String text =
          "A write that is retried after the step-down of %s may be applied twice: %s"
              .formatted(snapshot.self(), result.risk().get());
      log.warn("{}", text);
      warn.accept(text);
    }
    return result.outcome();
  }

  /** A set without a key file needs no further requests. */
  private SessionLoss loss(Snapshot snapshot) {
    Optional<AuthMode> mode = mongods.authCommands(own).mode();
    return mode.equals(Optional.of(AuthMode.OFF))
        ? SessionLoss.NONE
        : SessionLoss.of(
            mode,
            others(snapshot)
                .filter(pod -> isElectable(snapshot, pod))
                .map(pod -> modeOf(snapshot, pod))
                .toList());
  }

  /** A pod that is not found in the config may be a member under another name. */
  private static boolean isElectable(Snapshot snapshot, Pod pod) {
    return !(snapshot.ownMongod() instanceof Mongod.InSet primary)
        || primary.config().member(pod.host()).filter(it -> it.priority() == 0).isEmpty();
  }

  /** A member that has just not answered is not asked again, which would delay the step-down. */
  private Optional<AuthMode> modeOf(Snapshot snapshot, Pod pod) {
    return AddressResolver.POD_ADDRESS
        .to(pod)
        .filter(_ -> snapshot.mongod(pod.name()) instanceof Mongod.InSet)
        .flatMap(address -> mongods.authCommands(address).mode());
  }

  private static Stream<Pod> others(Snapshot snapshot) {
    return snapshot.pods().stream().filter(pod -> !pod.name().equals(snapshot.self()));
  }
}
