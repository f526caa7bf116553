package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.BackupKeepOption;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.operations.backup.LossAcknowledgement;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper backup acknowledge}. */
@Command(
    name = "acknowledge",
    description = {
      "Acknowledges the lost backups that status reports, which ends the warning and the alert.",
      "Old backups, and what is left of the lost ones, are then deleted again. A further loss is reported again.",
      "With --retention, acknowledges a shorter retention instead.",
      KubernetesPermissions.WHICH_CLUSTER
    })
final class BackupAcknowledgeCommand implements Callable<Integer> {
  @Mixin private Streams streams = new Streams();
  @Mixin private SetOption set = new SetOption();

  @Option(
      names = "--retention",
      paramLabel = "RETENTION",
      converter = BackupKeepOption.Checked.class,
      description =
          "The shorter retention that status reports, such as 14d. The backups that it does not"
              + " keep are deleted.")
  private Optional<String> retention = Optional.empty();

  @Override
  public Integer call() throws InterruptedException {
    return set.withAny(KubernetesPermissions.TO_REQUEST_A_BACKUP, this::run);
  }

  private int run(MongoDeployment deployment) throws InterruptedException {
    if (retention.isPresent()) {
      shorten(deployment, retention.get());
    } else {
      acceptLoss(deployment);
    }
    return ExitCode.OK;
  }

  private void shorten(MongoDeployment deployment, String wanted) throws InterruptedException {
    List<LossAcknowledgement> waiting =
        deployment.replicaSets().stream()
            .map(it -> new LossAcknowledgement(deployment.kube(), it))
            .filter(it -> !it.held(wanted).isEmpty())
            .toList();
    if (waiting.isEmpty()) {
      throw new CommandException(
          "%s reports no retention %s that waits for an acknowledgement"
              .formatted(deployment.ref(), wanted),
          "Set it in the manifests, and wait until the pods have restarted. Then see: "
              + status(deployment));
    }
    for (LossAcknowledgement each : waiting) {
      each.writeRetention(wanted);
      streams.println(
          "Acknowledged for statefulset/%s: the backups that the retention %s does not keep will be deleted."
              .formatted(each.set().name(), wanted));
    }
    if (!poll().until(() -> waiting.stream().allMatch(it -> it.held(wanted).isEmpty()))) {
      streams.println(
          "The pods still report the longer retention. Check again in a minute: "
              + status(deployment));
    }
  }

  private void acceptLoss(MongoDeployment deployment) throws InterruptedException {
    for (MongoSet each : deployment.replicaSets()) {
      LossAcknowledgement acknowledgement = new LossAcknowledgement(deployment.kube(), each);
      Optional<String> loss = acknowledgement.write();
      if (loss.isEmpty()) {
        streams.println("statefulset/%s reports no lost backups.".formatted(each.name()));
        continue;
      }
      streams.println("Acknowledged for statefulset/%s: %s.".formatted(each.name(), loss.get()));
      if (!poll().until(acknowledgement::isComplete)) {
        streams.println(
            "The pods still report a loss. Check again in a minute: " + status(deployment));
      }
    }
  }

  private static Poll poll() {
    return Poll.of(Duration.ofSeconds(1), Duration.ofSeconds(15));
  }

  private static String status(MongoDeployment deployment) {
    return new RemedyCommands(deployment.runtime(), deployment.namespace())
        .setkeeper("status", deployment.ref());
  }
}
