package io.setkeeper.cli.change;

import io.setkeeper.cli.operation.StepOptions;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.cli.option.TargetVersionOptions;
import io.setkeeper.engine.Operation;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.operations.backup.BackupProcedure;
import io.setkeeper.operations.upgrade.TargetVersion;
import io.setkeeper.operations.upgrade.UpgradeOperation;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.status.backup.LastRehearsal;
import io.setkeeper.system.ShutdownSignal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper upgrade}. */
@Command(
    name = "upgrade",
    description = {
      "Upgrades MongoDB with rolling restarts, one major version at a time. If it is"
          + " interrupted, run the same command to resume.",
      "In a sharded cluster, it upgrades the config servers, the shards, then the routers.",
      KubernetesPermissions.WHICH_CLUSTER
    })
public final class UpgradeCommand implements Callable<Integer> {

  @Mixin private Streams streams = new Streams();

  @Option(
      names = "--to",
      paramLabel = "VERSION",
      description =
          "The target MongoDB version: a series such as 8.0, or one of its patch versions.")
  private Optional<String> to = Optional.empty();

  @Option(
      names = "--finish",
      description =
          "Also raises the feature compatibility version to the target version. After that, the"
              + " upgrade can't be rolled back.")
  private boolean finish;

  @Option(
      names = "--back",
      description = "Rolls back to the previous version, as long as the upgrade is not finished.")
  private boolean back;

  @Option(
      names = "--mongodb-image",
      paramLabel = "IMAGE",
      description =
          "The image for the target version. By default, the current image with another tag.")
  private Optional<String> image = Optional.empty();

  @Option(
      names = "--via",
      paramLabel = "VERSION=IMAGE",
      description =
          "The image for an intermediate version, such as 7.0=registry/mongo:7.0-ubi9. It can be"
              + " repeated. By default, the current image with another tag.")
  private Map<String, String> via = new LinkedHashMap<>();

  @Option(
      names = "--mongod",
      paramLabel = "PATH",
      description =
          "In a sandbox: the mongod of the target version. By default, it is downloaded from"
              + " MongoDB or conda-forge.")
  private Optional<String> mongod = Optional.empty();

  @Option(
      names = "--no-image-check",
      description = "Does not check first, with a short-lived pod, that the images can be pulled.")
  private boolean noImageCheck;

  @Mixin private BackupFirstOption backupFirst = new BackupFirstOption();
  @Mixin private StepOptions steps = new StepOptions();

  @Override
  public Integer call() throws InterruptedException {
    if (back && (to.isPresent() || finish)) {
      throw new CommandException(
          "--back can't be combined with --to or --finish", "Use only one of them");
    }
    if (!back && !finish && to.isEmpty()) {
      throw new CommandException(
          "There is nothing to do",
          "Specify the version: --to 8.0; or finish an upgrade: --finish; or roll back: --back");
    }
    if (!via.isEmpty() && to.isEmpty()) {
      throw new CommandException("--via needs --to", "Specify the target version, or omit --via");
    }
    backupFirst.check();
    Optional<TargetVersion> target =
        to.map(it -> TargetVersionOptions.parse(it, "--mongodb-image", image, via));
    AtomicReference<Optional<Operation>> running = new AtomicReference<>(Optional.empty());
    // A signal deletes the pod of the image check. The upgrade itself can be resumed.
    try (ShutdownSignal.Action _ =
        ShutdownSignal.then("image-check", () -> running.get().ifPresent(Operation::abort))) {
      return steps.runAfter(
          Aspect.VERSION,
          (opened, isDryRun) -> {
            to.filter(_ -> isDryRun)
                .flatMap(it -> aboutRehearsal(opened, it))
                .ifPresent(streams::println);
            backupFirst.before(opened, isDryRun, !back);
          },
          KubernetesPermissions.TO_UPGRADE,
          on -> {
            Operation operation =
                back
                    ? UpgradeOperation.back(on, image, !noImageCheck)
                    : UpgradeOperation.of(
                        on,
                        TargetVersionOptions.request(
                            on.runtime(), target, finish, mongod, streams::println),
                        !noImageCheck);
            running.set(Optional.of(operation));
            return operation;
          });
    }
  }

  /** The last rehearsal, and how to rehearse this upgrade; empty for a set without backups. */
  private Optional<String> aboutRehearsal(MongoDeployment opened, String version) {
    if (BackupProcedure.backups(opened.kube(), opened.users()).isEmpty()) {
      return Optional.empty();
    }
    Optional<LastRehearsal> last = LastRehearsal.read(opened);
    String note =
        last.map(it -> "Note: The last rehearsal " + it.text(Instant.now()))
            .orElse("Note: No rehearsal is recorded");
    if (last.filter(it -> it.hasPassed() && it.upgrade().equals(Optional.of(version)))
        .isPresent()) {
      return Optional.of(note);
    }
    return Optional.of(
        "%s. To try this upgrade on a copy: setkeeper rehearse %s --upgrade-to %s%s%s"
            .formatted(
                note,
                opened.ref(),
                version,
                image.map(it -> " --upgrade-image " + ShellWord.of(it)).orElse(""),
                opened.runtime().options(opened.namespace())));
  }
}
