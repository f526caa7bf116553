package io.setkeeper.rehearsal;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.DiagnosticCode;
import io.setkeeper.engine.wording.ObstacleCode;
import io.setkeeper.remote.CommandException;
import io.setkeeper.status.problem.StatusCode;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The reports of errors. The remedies of {@code status} and of the operations repair the set that
 * they are about. A rehearsal removes that set, so it names what to change for the next one. Pure.
 */
record StepFailures(CopyPlace place) {
  StepReport of(CommandException error) {
    return of(error.what(), error.remedy(), error.code());
  }

  StepReport of(Diagnostic problem) {
    String cause = "%s: %s".formatted(problem.object(), problem.causeAndLog());
    return of(cause, problem.remedy(), Optional.of(problem.code()));
  }

  private StepReport of(String cause, String remedy, Optional<DiagnosticCode> code) {
    StepReport report =
        StepReport.failed(cause, code.flatMap(this::remedy).orElseGet(() -> lasting(remedy)));
    return code.map(report::as).orElse(report);
  }

  private Optional<String> remedy(DiagnosticCode code) {
    return Optional.ofNullable(
        Map.<DiagnosticCode, String>of(
                StatusCode.POD_NOT_CREATED,
                "Raise the quota or change the admission rules, or choose another namespace with --into. --dry-run prints what the copy needs",
                StatusCode.POD_UNSCHEDULABLE,
                "Add nodes with room for the copy, or let it use others with --any-node. --dry-run prints what it needs",
                StatusCode.IMAGE_PULL_FAILED,
                "Push the image, pass its pull Secret with -f, or name another with --mongodb-image, --sidecar-image or --backup-image",
                ObstacleCode.IMAGE_UNAVAILABLE,
                "Push the image, or name another with --upgrade-image",
                ObstacleCode.STORAGE_UNSUPPORTED,
                "If its driver can expand volumes, set allowVolumeExpansion: true in the StorageClass. Otherwise, plan for setkeeper resize --new-volumes",
                ObstacleCode.NO_PROGRESS,
                "Fix that cause, or wait longer with --timeout")
            .get(code));
  }

  /** The lines of a remedy that are no commands for the copy. */
  private String lasting(String remedy) {
    String lines =
        remedy
            .lines()
            .map(String::strip)
            .filter(it -> !it.isEmpty() && !it.contains(" -n " + place.namespace()))
            .collect(Collectors.joining("\n"));
    return lines.isEmpty() ? "See docs/operate/troubleshooting.md" : lines;
  }
}
