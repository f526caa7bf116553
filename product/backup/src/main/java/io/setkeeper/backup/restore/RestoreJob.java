package io.setkeeper.backup.restore;

import com.mongodb.MongoException;
import io.setkeeper.backup.disk.DataOwner;
import io.setkeeper.backup.mongod.InitialSyncNeeded;
import io.setkeeper.backup.mongod.ReplayMode;
import io.setkeeper.backup.oplog.RestoreScope;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.sharding.ClusterAddresses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The init container of a restored member. It decides whether the member's volume is restored.
 *
 * <p>An interrupted restore begins again. Any other data is left alone, so a restart of the pod
 * changes nothing.
 *
 * <p>The first member is restored only until the set has a state ConfigMap. If it gets an empty
 * volume later, it makes an initial sync. With the old data, it would be a second primary.
 *
 * <p>For a further member, the restore is only faster than an initial sync, so it falls back to
 * that after any failure. {@link MemberRecovery} explains why it needs none otherwise.
 *
 * @param work a directory for the archived oplog
 * @param out receives a line for each step
 */
public record RestoreJob(BackupSettings settings, Path work, Consumer<String> out) {
  /**
   * Restores the data if the volume is new.
   *
   * @throws BackupFailure if the data can't be restored
   */
  public void run() throws InterruptedException {
    RestoredMembers members = RestoredMembers.of(settings);
    RestoredVolume volume = new RestoredVolume(settings);
    try {
      volume.take();
      if (members.isFirst()) {
        restoreFirst(members, volume);
      } else {
        restoreFurther(members, volume);
      }
    } catch (IOException e) {
      throw new BackupFailure(
          "the data can't be written to %s: %s".formatted(settings.data(), e), e);
    }
  }

  /** Restores into the empty data directory, as the only member of a new replica set. */
  public void restoreAs(HostPort host, ReplayMode mode, RestoreScope scope)
      throws IOException, InterruptedException {
    new VolumeRestore(settings, RestoredMembers.only(settings, host), mode, scope, work, out).run();
  }

  private void restoreFirst(RestoredMembers members, RestoredVolume volume)
      throws IOException, InterruptedException {
    if (settings.isRestored()) {
      if (volume.isUnfinished() && ClusterAddresses.in(settings.environment()).isPresent()) {
        throw new BackupFailure(
            "the restore of this volume did not finish, so its files may contain the original cluster's addresses. Give the member an empty volume");
      }
      out.accept("The replica set was restored before");
    } else if (volume.hasData()) {
      out.accept(
          volume.ownFile().isPresent()
              ? "The volume has the data of this restore"
              : "The volume has its data already");
      if (members.isStaging()) {
        // The CLI reads this from the log, which the pod's predecessor has taken with it.
        SwitchJob.oplog(settings, out)
            .prepared()
            .map(it -> RestoreProtocol.OPLOG_END + it)
            .ifPresent(out);
        DataOwner.of(settings).takeOver(settings.data());
      }
    } else {
      fill(members, volume);
    }
    volume.finish();
  }

  private void restoreFurther(RestoredMembers members, RestoredVolume volume)
      throws IOException, InterruptedException {
    String initialSync = RestoreProtocol.INITIAL_SYNC + members.hosts().getFirst();
    if (volume.hasData()) {
      out.accept("The volume has the data of the restored set");
    } else if (members.mayRestore()) {
      try {
        fill(members, volume);
      } catch (InitialSyncNeeded e) {
        out.accept(initialSync + ", because " + e.getMessage());
      } catch (BackupFailure e) {
        if (members.isStaging()) {
          // The old set still runs, so there is time to fix the cause.
          throw e;
        }
        out.accept(initialSync + ", because its restore failed: " + e.getMessage());
      }
    } else {
      volume.clear();
      out.accept(initialSync);
    }
    volume.finish();
  }

  /** Leaves no files after a failure. They are incomplete, or have another cluster's addresses. */
  private void fill(RestoredMembers members, RestoredVolume volume)
      throws IOException, InterruptedException {
    Optional<String> option = settings.fileOptions().incompatible();
    if (option.isPresent()) {
      throw new BackupFailure(
          "mongod can't open restored files with the option %s. Remove it from the StatefulSet, and restore again"
              .formatted(option.get()));
    }
    ReplayMode mode = ReplayMode.ofRestore(volume.isUnfinished());
    volume.begin();
    try {
      new VolumeRestore(settings, members, mode, RestoreScope.ALL, work, out).run();
      DataOwner.of(settings).takeOver(settings.data());
    } catch (BackupFailure | InitialSyncNeeded e) {
      volume.clear();
      throw e;
    } catch (AbortedException e) {
      volume.clear();
      throw new BackupFailure(String.valueOf(e.getMessage()), e);
    } catch (MongoException e) {
      volume.clear();
      throw new BackupFailure("the restored mongod failed: " + FailureReason.of(e), e);
    }
  }
}
