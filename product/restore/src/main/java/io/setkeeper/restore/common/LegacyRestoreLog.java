package io.setkeeper.restore.common;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreFailure;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.report.ReplicaSetLineage;
import tools.jackson.databind.JsonNode;

/** The reader of the messages of older backup images, which log no {@link RestoreFailure}. */
final class LegacyRestoreLog {
  private LegacyRestoreLog() {}

  /** The failure that the last line of a pod's log describes. */
  static StepReason failure(String last, JsonNode pod) {
    if (last.startsWith(RestoreProtocol.OTHER_DATA)) {
      // The rest is for the owner of a set that runs.
      return RestoreReason.FAILED.with(RestoreProtocol.OTHER_DATA);
    }
    if (last.equals(RestoreProtocol.SHARDED_DATA)) {
      return RestoreReason.SHARDED_DATA.with();
    }
    if (last.startsWith(BackupSettings.RESTORE_AS)) {
      return RestoreReason.OLD_BACKUP_IMAGE.with(Json.name(pod).replaceFirst("-[0-9]+$", ""));
    }
    if (last.startsWith(BackupSettings.RESTORE_TO)) {
      boolean hasCutoff =
          PodTemplate.ofSpec(pod.path("spec")).allContainers().stream()
              .anyMatch(it -> it.hasVariable(BackupSettings.RESTORE_RECEIVED_TO));
      return (hasCutoff ? RestoreReason.NO_CUTOFF : RestoreReason.WHOLE_SECONDS_ONLY).with();
    }
    if (last.startsWith(RestoreProtocol.UNSAFE)) {
      return RestoreReason.UNSAFE_SECOND.with(last.substring(RestoreProtocol.UNSAFE.length()));
    }
    if (last.startsWith(ReplicaSetLineage.UNCLEAR) && last.contains(". ")) {
      int stop = last.indexOf(". ");
      return RestoreReason.YOUNG_SET.with(last.substring(0, stop), last.substring(stop + 2));
    }
    return last.startsWith(RestoreProtocol.OTHER_RELEASE)
        ? RestoreReason.OTHER_RELEASE.with(
            last, last.substring(RestoreProtocol.OTHER_RELEASE.length()))
        : RestoreReason.FAILED.with(last);
  }
}
