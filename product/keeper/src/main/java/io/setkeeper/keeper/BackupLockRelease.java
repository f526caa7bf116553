package io.setkeeper.keeper;

import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.reconcile.StallRecovery;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.keeper.loop.ControlLoop;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listener that unlocks this pod's mongod if a backup has locked it and does not run any more, or
 * if the set has no primary, or a stalled one. A locked member can't vote, so there might be no
 * primary until the base backup is complete (recorded).
 *
 * @param hasBackup whether a process beside this pod's mongod makes backups; no other locks it
 * @param unlock unlocks this pod's mongod; given whether to do so while the backup still runs.
 *     Returns whether the mongod was locked.
 */
record BackupLockRelease(BooleanSupplier hasBackup, Predicate<Boolean> unlock)
    implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(BackupLockRelease.class);

  @Override
  public void taken(Reconciliation step, Instant begun) {
    boolean paused = step.snapshot().statefulSet().paused();
    if (!paused
        && step.snapshot().ownMongod() instanceof Mongod.InSet own
        && hasBackup.getAsBoolean()) {
      boolean isVacant =
          !own.writable()
              && own.primary()
                  .filter(it -> !StallRecovery.isToBeReplaced(step.snapshot(), it))
                  .isEmpty();
      if (unlock.test(isVacant)) {
        log.warn(
            "Unlocked this pod's mongod, which a backup had locked: {}",
            isVacant ? "the set has no working primary" : "the backup is no longer running");
      }
    }
  }
}
