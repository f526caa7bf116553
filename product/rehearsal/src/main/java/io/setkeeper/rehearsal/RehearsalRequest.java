package io.setkeeper.rehearsal;

import io.setkeeper.operations.upgrade.TargetVersion;
import io.setkeeper.operations.upgrade.UpgradeRequest;
import io.setkeeper.restore.state.Invocation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a user wants to have rehearsed.
 *
 * @param keep whether the copy stays, and opens to applications
 * @param withFaults whether it tests the faults and the expansion
 * @param scrub the script that removes personal data
 * @param tests the user's command; empty if there is none
 * @param manifests the directory for the manifests of a kept copy, if the user has named one
 * @param timeout how long to wait for a copy that makes no progress
 */
public record RehearsalRequest(
    boolean keep,
    boolean withFaults,
    Optional<Path> scrub,
    List<String> tests,
    Optional<UpgradeRequest> upgrade,
    Optional<Path> manifests,
    Duration timeout,
    Invocation invocation) {
  /** The steps, in their order. */
  List<RehearsalStep> steps() {
    return Stream.of(RehearsalStep.values()).filter(this::has).toList();
  }

  private boolean has(RehearsalStep step) {
    return switch (step) {
      case SCRUB -> scrub.isPresent();
      case TESTS_BEFORE, TESTS_AFTER -> !tests.isEmpty();
      case UPGRADE -> upgrade.isPresent();
      case POD_DELETION, CRASH, VOLUME_EXPANSION -> withFaults;
      case OPENING -> keep;
      case REMOVAL -> !keep;
      default -> true;
    };
  }

  /** The version of the upgrade, as the user has typed it. */
  Optional<String> version() {
    return upgrade.flatMap(UpgradeRequest::target).map(TargetVersion::tag);
  }
}
