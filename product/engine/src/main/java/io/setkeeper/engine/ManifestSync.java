package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;
import java.util.List;
import java.util.Optional;

/** What keeps a user's manifests in line with an operation. */
public interface ManifestSync {
  /** For an operation that changes nothing that manifests declare. */
  ManifestSync NONE = new ManifestSync() {};

  /** The files and directories that it edits, as the user named them. */
  default List<String> paths() {
    return List.of();
  }

  /** Called after each change, so that an interrupted command leaves the manifests up to date. */
  default void changed() {}

  /** Called when the operation is done. Returns the lines that follow its summary. */
  default List<String> finish() {
    return List.of();
  }

  /** A line of the summary, without a request for an edit that has been made. */
  default Optional<StepReason> remaining(StepReason line) {
    return Optional.of(line);
  }
}
