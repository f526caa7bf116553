package io.setkeeper.status;

import io.setkeeper.backup.report.ReportText;
import io.setkeeper.mongodb.backup.BackupReport;

/**
 * The state of a set's backups.
 *
 * @param sentence what can be restored, and what the last proof said
 */
public record BackupStatus(BackupReport report, String sentence) {
  /** The state that a report describes. */
  public static BackupStatus of(String set, BackupReport report, ReportText text) {
    return new BackupStatus(report, text.of(set, report));
  }
}
