package io.setkeeper.cli.sandbox;

import io.setkeeper.authoring.files.Kustomization;
import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.authoring.join.JoinRequest;
import io.setkeeper.cli.create.JoinOptions;
import io.setkeeper.cli.option.CommandAfterDashes;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.StateOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.connect.ChildProcess;
import io.setkeeper.server.Dist;
import io.setkeeper.server.Images;
import io.setkeeper.server.SandboxDirectory;
import io.setkeeper.server.ServerProcess.Lifetime;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.server.manifest.Manifests;
import io.setkeeper.server.manifest.RemoteBackups;
import io.setkeeper.server.manifest.SandboxSecrets;
import io.setkeeper.server.up.ActiveSandbox;
import io.setkeeper.server.up.ApplicationSetup;
import io.setkeeper.server.up.CommandRun;
import io.setkeeper.server.up.SandboxJoin;
import io.setkeeper.server.up.UpObjects;
import io.setkeeper.server.up.UpServer;
import io.setkeeper.server.up.UpWorkflow;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code setkeeper up}. It reads and checks everything and starts the server; {@link UpWorkflow}
 * does the rest.
 */
@Command(
    name = "up",
    description = {
      "Starts the sandbox, creates the objects from the files, and waits until their replica set"
          + " is healthy. Ctrl-C stops the sandbox; its data is kept.",
      "With --shards, or the files of a sharded cluster, it waits until all shards are added."
          + " The connection string then points to the routers.",
      "With --join, it joins a replica set on 127.0.0.1, to rehearse a migration. That implies --detach.",
      "A later up creates missing objects, and keeps changed ones.",
      "With -- COMMAND, it runs that command as soon as the replica set is healthy, with the"
          + " connection string in MONGODB_URI. Then it stops the sandbox, deletes its data, and"
          + " exits with the command's exit code: setkeeper up -- npm test"
    },
    preprocessor = CommandAfterDashes.class,
    exitCodeList = {
      "0:the replica set is healthy; with a command, the exit code is the command's",
      "1:the replica set was not healthy in time",
      "2:failed; the message says why"
    })
public final class UpCommand implements Callable<Integer>, CommandAfterDashes.Receiver {
  @Mixin private Streams streams = new Streams();
  @Mixin private StateOption state = new StateOption();

  @Option(
      names = {"-f", "--filename"},
      paramLabel = "FILE|DIR|-",
      description =
          "The manifests: files, directories of YAML and JSON files, or - for standard input."
              + " The default is what the sandbox has, or else examples/mongo.")
  private List<String> files = List.of();

  @Option(
      names = {"-k", "--kustomize"},
      paramLabel = "DIR",
      description = "A directory with a kustomization, which kubectl or kustomize renders.")
  private Optional<String> kustomization = Optional.empty();

  @Option(
      names = {"-d", "--detach"},
      description = "Returns once the replica set is healthy, and leaves the sandbox running.")
  private boolean detach;

  @Option(
      names = "--mongod",
      paramLabel = "auto|standin|PATH|VERSION",
      description =
          "The mongod to run. auto: the one on the PATH, or else the current version, which is"
              + " downloaded, or else the stand-in; standin: the stand-in, a built-in substitute"
              + " for mongod; PATH: that binary; VERSION: that version, which is downloaded."
              + " Downloads come from MongoDB, or else from conda-forge if micromamba, mamba,"
              + " conda or pixi is installed.")
  private Optional<String> mongod = Optional.empty();

  @Mixin private DeploymentOptions deployment = new DeploymentOptions();
  @Mixin private JoinOptions join = new JoinOptions();

  @Option(
      names = "--glusterfs",
      description =
          "Stores the volumes of StorageClasses for GlusterFS in GlusterFS, which it starts for"
              + " this sandbox. Needs root and glusterd. Without it, they are directories.")
  private boolean gluster;

  @Option(
      names = RemoteBackups.OPTION,
      description =
          "Lets the sandbox's sets use the repositories in their manifests, also on other"
              + " machines. Never use it with those of production.")
  private boolean remoteBackups;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "How long to wait for a healthy replica set. The default is 120s.")
  private Duration timeout = Duration.ofMinutes(2);

  @Option(
      names = {"-v", "--verbose"},
      description = "Shows every state that the pods and members go through.")
  private boolean verbose;

  @Option(names = "--train", hidden = true, paramLabel = "DIR")
  private Optional<Path> training = Optional.empty();

  private List<String> command = List.of();

  @Override
  public void runs(List<String> after) {
    command = after;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (!command.isEmpty()) {
      checkCommand();
    }
    if (command.isEmpty() || state.isGiven()) {
      rememberRemoteBackups(state.directory());
    }
    ApplicationSetup setup = deployment.setup();
    setup.check(!command.isEmpty());
    deployment.size().check();
    Dist dist = training.map(Dist.ofProcess()::trainingTo).orElseGet(Dist::ofProcess);
    Optional<ActiveSandbox> active =
        join.standbyOf().map(it -> ActiveSandbox.find(it, state.directory()));
    Optional<JoinRequest> source =
        join.request(
            Manifests.DEFAULT_NAMESPACE,
            active.map(it -> it.context().name()),
            _ -> active.orElseThrow().address());
    boolean hasFiles = !files.isEmpty() || kustomization.isPresent();
    if (source.isPresent() && hasFiles) {
      throw new CommandException(
          "--standby-of and --join can't be combined with -f or -k",
          "Omit the option for files from setkeeper create");
    }
    List<SourceFile> sources =
        source.isPresent()
            ? SandboxJoin.files(source.get(), active, dist, setup.database(), out()::println)
            : sources(dist);
    UpObjects objects =
        UpObjects.of(
            Manifests.of(
                sources,
                container -> Images.canRun(dist, container),
                remoteBackups,
                out()::println),
            !hasFiles && source.isEmpty(),
            deployment.size(),
            setup,
            deployment.backups());
    UpServer.Request request =
        new UpServer.Request(dist, mongod, gluster, objects.backup(), out(), objects.haveRouters());
    if (command.isEmpty()) {
      UpServer server = UpServer.in(state.directory(), request, Lifetime.UNTIL_STOPPED);
      UpWorkflow workflow = workflow(server, objects);
      if (detach || objects.joinSource() || !server.ours()) {
        workflow.detached(streams.err());
      } else {
        workflow.attached();
      }
      return ExitCode.OK;
    }
    if (objects.joinSource()) {
      throw new CommandException(
          "-- COMMAND stops the sandbox, whose members would stay in the source's config",
          "Run the command after up");
    }
    UpServer server =
        state.isGiven()
            ? UpServer.in(state.directory(), request, Lifetime.WITH_ITS_STARTER)
            : UpServer.temporary(request);
    return new CommandRun(workflow(server, objects), command, !state.isGiven()).run();
  }

  /** The server starts the pods that it has stored at once, so it must know before. */
  private void rememberRemoteBackups(StateDirectory directory) {
    remoteBackups |= directory.remoteBackups().areAllowed();
    if (remoteBackups && SandboxDirectory.isSandbox(directory)) {
      directory.remoteBackups().allow();
    }
  }

  private UpWorkflow workflow(UpServer server, UpObjects objects) {
    if (remoteBackups) {
      server.process().state().remoteBackups().allow();
    }
    return new UpWorkflow(server.process(), server.ours(), objects, timeout, verbose, out());
  }

  private void checkCommand() {
    if (detach) {
      throw new CommandException(
          "--detach and -- COMMAND can't be combined, because the sandbox stops with the command",
          "Use only one of them");
    }
    ChildProcess.check(command, streams.environment());
  }

  /** The output for people. With a command, the standard output belongs to that command. */
  private PrintWriter out() {
    return command.isEmpty() ? streams.out() : streams.err();
  }

  private List<SourceFile> sources(Dist dist) throws InterruptedException {
    if (kustomization.isPresent()) {
      if (!files.isEmpty()) {
        throw new CommandException("-f and -k can't be combined", "Use only one of them");
      }
      return List.of(Kustomization.render(kustomization.get(), streams.environment()));
    }
    Kustomization.refuse(files, "Render it with -k "::concat);
    return files.isEmpty()
        ? SourceReader.read(List.of(dist.examples().toString()))
        : SandboxSecrets.addTo(SourceReader.read(files), files, remoteBackups, out()::println);
  }
}
