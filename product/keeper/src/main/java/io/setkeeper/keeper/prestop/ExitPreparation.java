package io.setkeeper.keeper.prestop;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.reconcile.StallRecovery;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.mongodb.Mongods;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last commands before the preStop hook lets mongod end. They only save time, so mongod also
 * ends if they fail.
 *
 * @param own the address of this pod's mongod
 */
public record ExitPreparation(Mongods mongods, HostPort own) {
  private static final Logger log = LoggerFactory.getLogger(ExitPreparation.class);

  /** Sends all commands at the same time, and waits for their answers. */
  public void run(Snapshot snapshot) {
    try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
      SyncSourceChange.beforeExit(snapshot).forEach(change -> each.execute(() -> request(change)));
      shortenQuiescing();
    }
  }

  /** Redirects the secondaries that sync from this member, if it has stalled and is replaced. */
  public void bypassIfStalled(Snapshot snapshot) {
    if (!StallRecovery.podsToTest(snapshot).isEmpty()
        && snapshot.selfPod().filter(Pod::isStalled).isPresent()) {
      SyncSourceChange.beforeExit(snapshot).forEach(this::request);
    }
  }

  private void request(SyncSourceChange change) {
    mongods
        .changeSyncSource(change.address(), change.from(), change.to())
        .ifPresent(outcome -> {
          if (outcome instanceof Outcome.Done) {
            log.info("Asked {} to sync from the primary instead of this member", change.pod());
          } else {
            log.info("Can't ask {} to sync from the primary: {}", change.pod(), outcome);
          }
        });
  }

  private void shortenQuiescing() {
    Outcome outcome = mongods.shortenQuiescing(own);
    if (!(outcome instanceof Outcome.Done)) {
      log.info("Can't shorten the quiesce period of mongod: {}", outcome);
    }
  }

  /**
   * A request to a secondary to sync from the primary, if it syncs from a member that is about to
   * end. Pure.
   *
   * <p>After a step-down, the secondaries keep reading the former primary's oplog. That mongod
   * stops replicating when it begins to shut down, and they notice only when its process has ended.
   * Until then no write reaches a majority:
   *
   * <pre>
   *   1* → 0 → 2, and 0 shuts down: only 1 has new writes
   * </pre>
   *
   * <p>Why this is safe: neither the config nor a vote changes. The secondary checks the new source
   * as any other, and chooses by itself again afterwards.
   *
   * @param pod the secondary's pod
   * @param address the address of its mongod
   * @param from the {@code _id} of the member that ends
   * @param to the primary
   */
  record SyncSourceChange(String pod, HostPort address, int from, HostPort to) {
    /**
     * The requests before this pod's mongod ends. They go only to members that have just answered.
     */
    static List<SyncSourceChange> beforeExit(Snapshot snapshot) {
      if (snapshot.statefulSet().paused()
          || !(snapshot.ownMongod() instanceof Mongod.InSet own)
          || !own.state().readable()
          || own.primary().map(Member::id).filter(id -> id != own.selfId()).isEmpty()) {
        return List.of();
      }
      HostPort primary = own.primary().orElseThrow().host();
      return snapshot.pods().stream()
          .filter(pod -> isOtherSecondary(snapshot, pod))
          .flatMap(pod ->
              pod.address().stream()
                  .map(ip ->
                      new SyncSourceChange(
                          pod.name(),
                          new HostPort(ip, pod.clusterHost().port()),
                          own.selfId(),
                          primary)))
          .toList();
    }

    private static boolean isOtherSecondary(Snapshot snapshot, Pod pod) {
      return !pod.name().equals(snapshot.self())
          && snapshot.mongod(pod.name()) instanceof Mongod.InSet in
          && in.state() == MemberState.SECONDARY;
    }
  }
}
