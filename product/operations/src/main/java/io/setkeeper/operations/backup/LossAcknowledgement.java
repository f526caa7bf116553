package io.setkeeper.operations.backup;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupLoss;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.HeldRetention;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.backup.SetBackups;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The acknowledgement of the lost backups, or the shorter retention, that a set's pods report. */
public record LossAcknowledgement(Kube kube, MongoSet set) {
  /** Acknowledges the loss, and no later one. Returns its description; empty if there is none. */
  public Optional<String> write() {
    BackupReport report = report();
    if (report.loss().isEmpty()) {
      return Optional.empty();
    }
    BackupLoss loss = report.loss().get();
    annotate(loss.noticed().toString());
    return Optional.of(loss.text(report));
  }

  /** Whether the pods report no loss. */
  public boolean isComplete() {
    return report().loss().isEmpty();
  }

  /** Acknowledges a shorter retention, and no later change. */
  public void writeRetention(String wanted) {
    annotate(held(wanted).stream().map(HeldRetention::token).collect(Collectors.joining(" ")));
  }

  /** The repositories in which this retention waits for an acknowledgement. */
  public List<HeldRetention> held(String wanted) {
    return report().heldRetentions().stream().filter(it -> it.wanted().equals(wanted)).toList();
  }

  private void annotate(String value) {
    kube.patch(
        set.ref(), AnnotationPatch.set(Annotations.ACKNOWLEDGED_LOSS, value).addTo(Json.object()));
  }

  private BackupReport report() {
    return SetBackups.report(set.pods(kube).stream());
  }
}
