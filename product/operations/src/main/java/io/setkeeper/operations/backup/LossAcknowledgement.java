package io.setkeeper.operations.backup;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupLoss;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.backup.SetBackups;
import java.util.Optional;

/** The acknowledgement of the lost backups that a set's pods report. */
public record LossAcknowledgement(Kube kube, MongoSet set) {
  /** Acknowledges the loss, and no later one. Returns its description; empty if there is none. */
  public Optional<String> write() {
    BackupReport report = report();
    if (report.loss().isEmpty()) {
      return Optional.empty();
    }
    BackupLoss loss = report.loss().get();
    kube.patch(
        set.ref(),
        AnnotationPatch.set(Annotations.ACKNOWLEDGED_LOSS, loss.noticed().toString())
            .addTo(Json.object()));
    return Optional.of(loss.text(report));
  }

  /** Whether the pods report no loss. */
  public boolean isComplete() {
    return report().loss().isEmpty();
  }

  private BackupReport report() {
    return SetBackups.report(set.pods(kube).stream());
  }
}
