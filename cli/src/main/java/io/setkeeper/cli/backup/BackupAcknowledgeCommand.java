package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.operations.backup.LossAcknowledgement;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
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
    for (MongoSet each : deployment.replicaSets()) {
      LossAcknowledgement acknowledgement = new LossAcknowledgement(deployment.kube(), each);
      Optional<String> loss = acknowledgement.write();
      if (loss.isEmpty()) {
        streams.println("statefulset/%s reports no lost backups.".formatted(each.name()));
        continue;
      }
      streams.println("Acknowledged for statefulset/%s: %s.".formatted(each.name(), loss.get()));
      if (!Poll.of(Duration.ofSeconds(1), Duration.ofSeconds(15))
          .until(acknowledgement::isComplete)) {
        streams.println(
            "The pods still report a loss. Check again in a minute: "
                + new RemedyCommands(deployment.runtime(), deployment.namespace())
                    .setkeeper("status", deployment.ref()));
      }
    }
    return ExitCode.OK;
  }
}
