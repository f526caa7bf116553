package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.restore.collection.CollectionRequest;
import io.setkeeper.restore.collection.CollectionRestoreProcedure;
import io.setkeeper.restore.collection.LiveCollections;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.newset.RestoreProcedure;
import io.setkeeper.restore.state.RestoreState;
import java.time.Clock;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code setkeeper restore --collection}. */
final class CollectionRestore implements RestoreMode {
  static final String PERMISSIONS =
      "create, patch and delete on statefulsets.apps and configmaps, create and delete on"
          + " persistentvolumeclaims, delete on pods, get on pods/log, with --from get, create and delete on secrets, "
          + KubernetesPermissions.TO_READ;

  /** The options that describe a new replica set. */
  private static final List<String> OF_A_NEW_SET =
      List.of(
          "--into",
          "--service-account",
          "--replicas",
          "--output-dir",
          "--backups",
          "--filename",
          "--mongod",
          "--storage-class",
          "--sidecar-image",
          "--any-node",
          "--new-ca");

  static final int CONFLICTS = 1;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--collection",
      paramLabel = "DB.NAME",
      description =
          "Restores one collection into the running set, or with 'DB.*' a whole database. An existing collection is never overwritten.")
  private Optional<String> collection = Optional.empty();

  @Option(
      names = "--as",
      paramLabel = "DB.NAME",
      description =
          "With --collection: the new name, such as shop.orders_before or 'shop_before.*'.")
  private Optional<String> as = Optional.empty();

  @Option(
      names = "--missing",
      description =
          "With --collection: adds the missing documents, by _id, and the missing indexes to a collection that exists.")
  private boolean missing;

  @Option(
      names = "--exclude",
      paramLabel = "DB.NAME",
      description = "With --collection 'DB.*': omits a collection. Can be repeated.")
  private List<String> excluded = new ArrayList<>();

  @Override
  public Optional<String> chosenBy() {
    return firstGiven(List.of("--collection", "--as", "--missing", "--exclude"));
  }

  private Optional<String> firstGiven(List<String> options) {
    return options.stream()
        .filter(command.commandLine().getParseResult()::hasMatchedOption)
        .findFirst();
  }

  @Override
  public int run(RestoreArguments arguments) throws InterruptedException {
    String name =
        collection.orElseThrow(() ->
            new CommandException(
                chosenBy().orElseThrow() + " needs --collection",
                "Specify what to restore: --collection DB.NAME"));
    Optional<String> other = firstGiven(OF_A_NEW_SET);
    if (other.isPresent()) {
      throw new CommandException(
          other.get() + " can't be combined with --collection, which restores into the running set",
          "Omit " + other.get());
    }
    arguments.options().from().checkRunning();
    RestoreRequest restore = arguments.request();
    CollectionRequest request =
        new CollectionRequest(
            CollectionRequest.parse(name, as, missing, excluded),
            restore,
            command.findOption("--backup-image").getValue(),
            arguments.options().resumeArguments(restore));
    return arguments.set().withAny(PERMISSIONS, it -> restore(it, request, arguments));
  }

  private static int restore(
      MongoDeployment at, CollectionRequest request, RestoreArguments arguments)
      throws InterruptedException {
    Environment environment = at.environment();
    Clock clock = Clock.system(ZoneId.systemDefault());
    RestoreSource source = arguments.options().forRunning(at, request::restore, clock);
    CollectionRestoreProcedure restore =
        new CollectionRestoreProcedure(
            at,
            source,
            new LiveCollections.Remote(at, () -> Access.of(environment), clock),
            request,
            clock);
    Wording wording = new Wording(at.runtime(), source.set(), at.clusterName(), "");
    arguments.perform(
        restore, wording, CollectionRestoreProcedure.POLL_INTERVAL, RestoreProcedure.TIMEOUT);
    Optional<StepReason> stop = restore.stop();
    if (stop.isPresent()) {
      throw wording.refusal(StepResult.Blocked.refused(stop.get()));
    }
    source.leaked().ifPresent(it -> arguments.printReplacement(at, it, false));
    return restore.hasConflicts() ? CONFLICTS : ExitCode.OK;
  }

  @Override
  public boolean matches(RestoreState.Mode mode) {
    return mode == RestoreState.Mode.COLLECTIONS;
  }
}
