package io.setkeeper.restore.inplace;

import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * The container that fills a member's volume in advance, in a pod with another name but the same
 * ordinal. It contacts only the repository, so the old members can still run. Pure.
 */
public final class StagingContainer {
  /**
   * Without the first two, an earlier image fails instead of leaving the volume empty. The others
   * would read the state of the old replica set.
   */
  private static final Set<String> OMITTED =
      Set.of(
          BackupSettings.RESTORE_AS,
          BackupSettings.RESTORE_PART_AS,
          BackupSettings.RECORDED,
          BackupSettings.COMPLETE);

  private StagingContainer() {}

  /**
   * Derives the container from the init container of a restored set. Running drivers reject a
   * primary whose term or config version is lower than one that they have seen.
   *
   * @param term a term that the restored set must exceed
   * @param version a config version that it must exceed
   */
  public static ObjectNode of(ObjectNode restore, long term, long version) {
    ObjectNode staging = restore.deepCopy();
    PodEditor.env(staging)
        .remove(OMITTED::contains)
        .put(PodEditor.variable(RestoreProtocol.STAGING, term + "," + version));
    return staging;
  }
}
