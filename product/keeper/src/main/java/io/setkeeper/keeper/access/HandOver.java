package io.setkeeper.keeper.access;

import io.setkeeper.core.plan.LoginMode;
import io.setkeeper.core.reconcile.Outcome;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.WriteDrain;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The step-down of this pod's mongod. While the set begins or ceases to require a login, the
 * successor may not recognize a retried write. Then the writes are drained first ({@link
 * WriteDrain}).
 *
 * @param own the address of this pod's mongod
 */
record HandOver(Mongods mongods, HostPort own) {
  private static final Logger log = LoggerFactory.getLogger(HandOver.class);

  Outcome stepDown(Snapshot snapshot) {
    if (snapshot.selfPod().filter(Pod::terminating).isEmpty() || !mayLoseSessions(snapshot)) {
      return mongods.stepDown(own);
    }
    WriteDrain.Result result = mongods.drainAndStepDown(own);
    result
        .risk()
        .ifPresentOrElse(
            why ->
                log.warn(
                    "A write that is retried after this step-down may be applied twice: {}", why),
            () ->
                log.info(
                    "Drained the writes before the step-down: the members' login modes differ"));
    return result.outcome();
  }

  private boolean mayLoseSessions(Snapshot snapshot) {
    return mongods
        .logins(own)
        .mode()
        .filter(mode -> mode != LoginMode.OFF)
        .filter(mode -> others(snapshot).anyMatch(pod -> mayDiffer(mode, modeOf(snapshot, pod))))
        .isPresent();
  }

  /** During a transition, a member that does not answer may have gone on to require the login. */
  private static boolean mayDiffer(LoginMode own, Optional<LoginMode> other) {
    return !own.sharesSessionsWith(other.orElse(LoginMode.REQUIRED));
  }

  /** A member that has just not answered is not asked again, which would delay the step-down. */
  private Optional<LoginMode> modeOf(Snapshot snapshot, Pod pod) {
    return AddressResolver.POD_ADDRESS
        .to(pod)
        .filter(_ -> snapshot.mongod(pod.name()) instanceof Mongod.InSet)
        .flatMap(address -> mongods.logins(address).mode());
  }

  private static Stream<Pod> others(Snapshot snapshot) {
    return snapshot.pods().stream().filter(pod -> !pod.name().equals(snapshot.self()));
  }
}
