package io.setkeeper.backup.restore;

import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreFailure;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.report.HistoryChoice;
import io.setkeeper.repository.report.ReplicaSetLineage;
import io.setkeeper.repository.report.ReportText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The choice of the repository's newest second, for a restore whose command can't read it. Pure.
 */
public final class LatestTime {
  private LatestTime() {}

  /** Whether the newest second counts, and there is one. */
  static boolean isWanted(BackupSettings settings, List<Window> windows) {
    return Boolean.parseBoolean(settings.environment().get(RestoreProtocol.LATEST))
        && !windows.isEmpty();
  }

  /**
   * Says of which replica set the newest second is, if there are several.
   *
   * @throws BackupFailure if the user must choose one
   */
  static Optional<String> whichSet(BackupSettings settings, Backups backups, ReportText text) {
    Optional<ReplicaSetLineage> sets = ReplicaSetLineage.of(backups.restorable());
    if (sets.isPresent() && sets.get().isYoung(text.now())) {
      String problem = sets.get().problem(text);
      String choice = sets.get().choice(text, settings.isReadOnly());
      throw RestoreFailure.Code.AMBIGUOUS_LATEST.failure(problem + ". " + choice, problem, choice);
    }
    return sets.map(it -> it.note(text, settings.isReadOnly()));
  }

  /** Refuses a target time that could mean two replica sets. */
  static void requireOneHistory(BackupSettings settings, Backups backups, ReportText text) {
    boolean isSharded = settings.environment().containsKey(BackupSettings.RESTORE_PART_AS);
    Optional<HistoryChoice> doubt =
        HistoryChoice.of(
            settings.restoreTo(), backups.clearWindows(), backups.unclear(), isSharded, text);
    if (doubt.isPresent()) {
      String problem = doubt.get().problem();
      String choice = doubt.get().choice();
      throw RestoreFailure.Code.AMBIGUOUS_LATEST.failure(problem + ". " + choice, problem, choice);
    }
  }

  /** The settings with the newest second as the one to restore. */
  static BackupSettings in(BackupSettings settings, List<Window> windows) {
    Map<String, String> variables = new HashMap<>(settings.environment());
    variables.put(BackupSettings.RESTORE_TO, Long.toString(windows.getLast().to()));
    variables.remove(RestoreProtocol.LATEST);
    return new BackupSettings(variables);
  }
}
