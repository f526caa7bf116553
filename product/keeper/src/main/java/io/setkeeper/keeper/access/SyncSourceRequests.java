package io.setkeeper.keeper.access;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.join.StandbySync;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.mongodb.Mongods;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listener that moves this pod's mongod to the source that {@link StandbySync} chooses. A move
 * interrupts replication briefly, so the pauses grow while mongod does not stay there.
 */
public final class SyncSourceRequests implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(SyncSourceRequests.class);

  private final Mongods mongods;
  private final HostPort own;
  private OpTime written = OpTime.NONE;
  private Instant next = Instant.MIN;
  private int pauseSeconds;

  public SyncSourceRequests(Mongods mongods, HostPort own) {
    this.mongods = mongods;
    this.own = own;
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    if (!begun.isBefore(next)) {
      StandbySync.of(step.snapshot()).ifPresent(it -> move(it, begun));
    }
  }

  private void move(StandbySync sync, Instant now) {
    boolean canMove = sync.canMoveSince(written);
    written = sync.applied(sync.primary());
    if (!canMove) {
      return;
    }
    Optional<HostPort> to = mongods.syncStatus(own).flatMap(sync::betterSource).map(Member::host);
    if (to.isEmpty()) {
      pauseSeconds /= 2;
      return;
    }
    Outcome outcome = mongods.insistOnSyncSource(own, to.get());
    if (outcome instanceof Outcome.Done) {
      log.info("Asked this member, which is {}, to sync from {}", sync.own().state(), to.get());
    } else {
      log.info("Can't ask this member to sync from {}: {}", to.get(), outcome);
    }
    pauseSeconds = Math.min(pauseSeconds + 2, 120);
    next = now.plusSeconds(pauseSeconds);
  }
}
