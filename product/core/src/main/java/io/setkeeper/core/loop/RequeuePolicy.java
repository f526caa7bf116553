package io.setkeeper.core.loop;

import static io.setkeeper.core.state.Durations.shorter;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.join.SourcePrimary;
import io.setkeeper.core.reconcile.Fencing;
import io.setkeeper.core.reconcile.SeedAdmission;
import io.setkeeper.core.reconcile.StallRecovery;
import io.setkeeper.core.state.ExponentialBackoff;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The delay between two passes of the control loop when no event ends it earlier.
 *
 * <p>Kubernetes' changes are events. What a mongod is about to do (answer, sync, commit, elect) is
 * not, so the sidecar polls for it: often at first, and less often the longer it takes.
 */
public final class RequeuePolicy {
  /** While a mongod is about to do something. */
  public static final Duration CLOSE = Duration.ofMillis(200);

  /** While no primary is known to be alive: clients' writes wait for one. */
  public static final Duration URGENT = Duration.ofMillis(100);

  /** After a pass that read from the API server itself. */
  public static final Duration FRESH = Duration.ofSeconds(1);

  /** While a pod may be about to ask to be seeded. */
  private static final Duration FOR_SEED_REQUEST = Duration.ofSeconds(1);

  /** After an action that has failed. */
  private static final ExponentialBackoff RETRY =
      new ExponentialBackoff(CLOSE, CLOSE.multipliedBy(1024));

  /** The delay is at least the time waited so far, divided by this number. */
  private static final int AGE_SHARE = 40;

  private final Duration longest;
  private Optional<Waited> waited = Optional.empty();
  private int failures;

  /** What is waited for, and since when. */
  private record Waited(String rule, String what, Instant since) {}

  /**
   * @param longest the delay while nothing is expected to change
   */
  public RequeuePolicy(Duration longest) {
    this.longest = longest;
  }

  /**
   * The delay after this pass; zero to continue at once.
   *
   * @param now by a monotonic clock
   */
  public Duration after(Reconciliation step, Instant now) {
    Duration delay = delay(step, now);
    if (SeedAdmission.mayAsk(step.snapshot()).stream().anyMatch(pod -> !pod.seed().requested())) {
      delay = shorter(delay, FOR_SEED_REQUEST);
    }
    boolean isHeld = step.memory().stalls().heldUntil().isPresent();
    return Fencing.keepsOut(step.decision()) || isHeld
        ? shorter(delay, Fencing.renewal(step.snapshot()))
        : delay;
  }

  private Duration delay(Reconciliation step, Instant now) {
    if (step.decision() instanceof Decision.Act) {
      return step.outcome().map(this::afterAct).orElse(Duration.ZERO);
    }
    failures = 0;
    Snapshot snapshot = step.snapshot();
    return switch (step.decision()) {
      case Decision.Act act -> Duration.ZERO;
      case Decision.ReadAgain again -> FRESH;
      case Decision some when ownPodTerminates(snapshot) -> closely(some, CLOSE, now);
      case Decision.Wait wait when wait.reason().rule().equals(StallRecovery.RULE) ->
          closely(wait, CLOSE, now);
      case Decision.Wait wait when isSecondary(snapshot) ->
          hasLivePrimary(snapshot) ? rest() : closely(wait, URGENT, now);
      case Decision.Wait wait when isFresh(snapshot) -> closely(wait, FRESH, now);
      case Decision.Wait wait -> closely(wait, CLOSE, now);
      case Decision.Refuse refuse -> longest;
      case Decision.Converged rest -> rest();
    };
  }

  /** Nothing is expected to change. The next wait is a new one, whatever it waits for. */
  private Duration rest() {
    waited = Optional.empty();
    return longest;
  }

  private Duration afterAct(Outcome outcome) {
    if (outcome instanceof Outcome.Done) {
      failures = 0;
      return Duration.ZERO;
    }
    return shorter(RETRY.afterFailures(++failures), longest);
  }

  private Duration closely(Decision decision, Duration least, Instant now) {
    String rule = decision.reason().rule();
    String what = decision.reason().what();
    Instant since =
        waited
            .filter(w -> w.rule().equals(rule) && w.what().equals(what))
            .map(Waited::since)
            .orElse(now);
    waited = Optional.of(new Waited(rule, what, since));
    Duration byAge = Duration.between(since, now).dividedBy(AGE_SHARE);
    return shorter(byAge.compareTo(least) < 0 ? least : byAge, longest);
  }

  /** The preStop hook may be waiting for this sidecar. */
  private static boolean ownPodTerminates(Snapshot snapshot) {
    return snapshot.selfPod().filter(Pod::terminating).isPresent();
  }

  private static boolean isSecondary(Snapshot snapshot) {
    return snapshot.ownMongod() instanceof Mongod.InSet own
        && !own.writable()
        && SourcePrimary.managedBy(snapshot).isEmpty();
  }

  private static boolean isFresh(Snapshot snapshot) {
    return snapshot.statefulSet() instanceof StatefulSetView.Known set && set.fresh();
  }

  /**
   * Whether this sidecar's mongod sees a primary, and the primary itself does not deny it. The
   * primary is asked only after the connection to it broke, seconds before a heartbeat fails.
   */
  private static boolean hasLivePrimary(Snapshot snapshot) {
    return snapshot.ownMongod() instanceof Mongod.InSet own
        && own.primary()
            .filter(primary ->
                snapshot
                    .pod(primary.host())
                    .map(Pod::name)
                    .filter(snapshot.mongods()::containsKey)
                    .map(snapshot::mongod)
                    .map(said -> said instanceof Mongod.InSet in && in.writable())
                    .orElse(true))
            .isPresent();
  }
}
