package io.setkeeper.keeper.history;

import io.setkeeper.core.history.Mark;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.ProofResult;
import java.util.ArrayList;
import java.util.List;

/** The marks for copies and proofs, with the times of day that the backup process gives. Pure. */
final class BackupMarks {
  private BackupMarks() {}

  /** What a report has, and the one before had not. */
  static List<Mark> between(BackupReport before, BackupReport report) {
    List<Mark> marks = new ArrayList<>();
    if (!report.copied().equals(before.copied())) {
      report
          .copied()
          .ifPresent(
              at ->
                  marks.add(
                      Mark.of(at, Mark.Kind.COPY, "", "Base backup completed", "")
                          .named(at.toString())));
    }
    if (!report.proof().equals(before.proof())) {
      report.proof().ifPresent(proof -> marks.add(proof(proof).named(proof.ended().toString())));
    }
    if (!report.trouble().isEmpty() && !report.trouble().equals(before.trouble())) {
      marks.add(
          Mark.of(report.at(), Mark.Kind.COPY, "", "Backup is delayed", report.trouble())
              .warning(true));
    }
    return marks;
  }

  private static Mark proof(ProofResult proof) {
    return proof.fault().isEmpty()
        ? Mark.of(
            proof.ended(),
            Mark.Kind.PROOF,
            "",
            "Restore test passed",
            "a restore took %d s, and the data was identical".formatted(proof.took().toSeconds()))
        : Mark.of(proof.ended(), Mark.Kind.PROOF, "", "Restore test failed", proof.fault())
            .warning(true);
  }
}
