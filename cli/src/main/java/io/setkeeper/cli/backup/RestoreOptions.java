package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.cli.option.TargetOptions;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.newset.RestoredDeployment;
import io.setkeeper.restore.state.Invocation;
import io.setkeeper.restore.state.RestoreSelector;
import io.setkeeper.server.ServerProcess;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that {@code restore} and {@code at} have in common. */
final class RestoreOptions {
  @Mixin private Streams streams = new Streams();

  /** The help text on the second to restore. */
  static final String TIME =
      "The target time, including the writes of that second: '2026-12-17 14:03:07', 14:03:07 for"
          + " today, a timestamp from date or a log, or latest. The default time zone is this"
          + " machine's. With an event of backup log, or with before:SECONDS,INCREMENT, the restore"
          + " stops directly before that event or oplog entry.";

  @Option(
      names = "--mongodb-image",
      paramLabel = "IMAGE",
      description =
          "The image of the restored mongods, if the replica set's own is too new for the target"
              + " time.")
  private Optional<String> image = Optional.empty();

  @Option(
      names = "--into",
      paramLabel = "NAMESPACE",
      description =
          "The namespace of the restored set. If it exists, the objects in it stay as they are."
              + " The default is a new one that is named after the target time.")
  private Optional<String> into = Optional.empty();

  @Option(
      names = "--service-account",
      paramLabel = "NAME",
      description =
          "The ServiceAccount of the restored pods, such as one with a cloud identity. It must"
              + " exist in the namespace of --into.")
  private Optional<String> account = Optional.empty();

  @Option(
      names = "--storage",
      paramLabel = "SIZE",
      description =
          "The size of each restored member's volume, such as 200Gi. The default is that of the old"
              + " set's volumes.")
  private Optional<String> storage = Optional.empty();

  @Option(
      names = "--dry-run",
      description = "Runs the checks, prints the steps, and changes nothing.")
  private boolean dryRun;

  @Mixin private FromOption from = new FromOption();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  FromOption from() {
    return from;
  }

  /** See {@link FromOption#forRunning}. */
  RestoreSource forRunning(MongoDeployment at, Supplier<RestoreRequest> request, Clock clock)
      throws InterruptedException {
    return from.forRunning(at, request, dryRun, clock);
  }

  boolean isDryRun() {
    return dryRun;
  }

  /**
   * The arguments with which the current command can be run again, for its {@code RestoreState}.
   */
  List<String> resumeArguments(RestoreRequest request) {
    return ResumeArguments.of(command, request.to().argument());
  }

  /** What a command does once the data is restored. It returns the exit code. */
  interface Use {
    int of(RestoredDeployment restored, Runnable delete) throws InterruptedException;
  }

  /**
   * Restores the data and uses it, or prints the plan.
   *
   * @param checkNew the checks that a resumed restore skips
   */
  int run(SetOption set, RestoreRequest request, Runnable checkNew, PrintWriter out, Use use)
      throws InterruptedException {
    RestoreRun run =
        new RestoreRun(
            request,
            Invocation.ofProcess(resumeArguments(request)),
            dryRun,
            out,
            from::renewal,
            use);
    TargetOptions target = set.runtime();
    from.checkRuntime(target);
    // A resumed restore needs neither the original nor the repository, so it is looked for first.
    boolean isRunning =
        target.isCluster() || ServerProcess.find(target.state().directory()).isPresent();
    if (isRunning) {
      Optional<Integer> resumed =
          target.with(
              KubernetesPermissions.TO_RESTORE,
              at -> run.resume(at.kube(), at.runtime(), selector(set, at)));
      if (resumed.isPresent()) {
        return resumed.get();
      }
    }
    if (isRunning || !Files.exists(target.state().directory().path())) {
      checkNew.run();
      return from.with(set, request, dryRun, out, run::start);
    }
    RestoreSelector selector = new RestoreSelector(target.givenNamespace(), set.named(), into);
    return from.with(
        set,
        request,
        dryRun,
        out,
        (kube, runtime, source, credentials) -> {
          Optional<Integer> resumed =
              kube.isPresent() ? run.resume(kube.get(), runtime, selector) : Optional.empty();
          if (resumed.isPresent()) {
            return resumed.get();
          }
          checkNew.run();
          return run.start(kube, runtime, source, credentials);
        });
  }

  /** The restores that the command can mean. A repository has no default namespace. */
  RestoreSelector selector(SetOption set, KubeSession session) {
    return new RestoreSelector(
        command.commandLine().getParseResult().hasMatchedOption("--from")
            ? set.runtime().givenNamespace()
            : Optional.of(session.namespace()),
        set.named(),
        into);
  }

  /**
   * The request with these options.
   *
   * @param time as the user has typed it
   * @throws CommandException if one of them can't be used
   */
  RestoreRequest request(String time, boolean readOnly, Optional<Integer> replicas) {
    return new RestoredSetOptions(image, into, account, replicas, storage)
        .request(time, readOnly, streams.environment());
  }
}
