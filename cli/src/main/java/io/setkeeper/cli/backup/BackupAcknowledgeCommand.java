package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupLoss;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.backup.SetBackups;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code setkeeper backup acknowledge}. */
@Command(
    name = "acknowledge",
    description = {
      "Acknowledges the lost backups that status reports, which ends the warning and the alert.",
      "Old backups, and what is left of the lost ones, are then deleted again. A further loss is reported again.",
      KubernetesPermissions.WHICH_CLUSTER
    })
final class BackupAcknowledgeCommand implements Callable<Integer> {
  @Mixin private Streams streams = new Streams();
  @Mixin private SetOption set = new SetOption();

  @Override
  public Integer call() throws InterruptedException {
    return set.withAny(KubernetesPermissions.TO_REQUEST_A_BACKUP, this::run);
  }

  private int run(MongoDeployment deployment) throws InterruptedException {
    Kube kube = deployment.kube();
    for (MongoSet each : deployment.replicaSets()) {
      BackupReport report = SetBackups.report(each.pods(kube).stream());
      Optional<BackupLoss> loss = report.loss();
      if (loss.isEmpty()) {
        streams.println("statefulset/%s reports no lost backups.".formatted(each.name()));
        continue;
      }
      kube.patch(
          each.ref(),
          AnnotationPatch.set(Annotations.ACKNOWLEDGED_LOSS, loss.get().noticed().toString())
              .addTo(Json.object()));
      streams.println(
          "Acknowledged for statefulset/%s: %s.".formatted(each.name(), loss.get().text(report)));
      if (!Poll.of(Duration.ofSeconds(1), Duration.ofSeconds(15))
          .until(() -> SetBackups.report(each.pods(kube).stream()).loss().isEmpty())) {
        streams.println(
            "The pods still report a loss. Check again in a minute: "
                + new RemedyCommands(deployment.runtime(), deployment.namespace())
                    .setkeeper("status", deployment.ref()));
      }
    }
    return ExitCode.OK;
  }
}
