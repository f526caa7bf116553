package io.setkeeper.cli.backup;

import io.setkeeper.cli.operation.OperationRunner;
import io.setkeeper.cli.option.CommandAfterDashes;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.FormatOption;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.cli.option.TargetVersionOptions;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.operations.upgrade.TargetVersion;
import io.setkeeper.operations.upgrade.UpgradeRequest;
import io.setkeeper.rehearsal.BackupChoice;
import io.setkeeper.rehearsal.Rehearsal;
import io.setkeeper.rehearsal.RehearsalAbort;
import io.setkeeper.rehearsal.RehearsalPlan;
import io.setkeeper.rehearsal.RehearsalReport;
import io.setkeeper.rehearsal.RehearsalRequest;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.connect.ChildProcess;
import io.setkeeper.restore.state.Invocation;
import io.setkeeper.system.ShutdownSignal;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code setkeeper rehearse}. */
@Command(
    name = "rehearse",
    description = {
      "Restores a temporary copy of a replica set or a sharded cluster from its repository, tests faults on it, prints a report, and removes it. The original and its repository are unchanged. It needs restic.",
      "With -- COMMAND, it runs your tests with the copy's connection string in MONGODB_URI, before and after the faults and the upgrade. Their output and the progress go to standard error.",
      "If it is interrupted, run the same command to resume.",
      KubernetesPermissions.WHICH_CLUSTER
    },
    preprocessor = CommandAfterDashes.class,
    exitCodeList = {
      "0:no step has failed",
      "1:a step has failed",
      "2:the rehearsal could not begin or continue; the message says why"
    })
public final class RehearseCommand implements Callable<Integer>, CommandAfterDashes.Receiver {
  private static final String PERMISSIONS = "the permissions in docs/security/roles.md#rehearsals";

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private Streams streams = new Streams();
  @Mixin private SetOption set = new SetOption();
  @Mixin private FormatOption format = new FormatOption();
  @Mixin private CopyOptions copy = new CopyOptions();

  @Option(
      names = "--upgrade-to",
      paramLabel = "VERSION",
      description =
          "Upgrades the copy to this MongoDB version, and raises its feature compatibility version.")
  private Optional<String> upgradeTo = Optional.empty();

  @Option(
      names = "--upgrade-image",
      paramLabel = "IMAGE",
      description = "The image for that version. By default, the current image with another tag.")
  private Optional<String> upgradeImage = Optional.empty();

  @Option(
      names = "--via",
      paramLabel = "VERSION=IMAGE",
      description = "The image for an intermediate version, as for upgrade. It can be repeated.")
  private Map<String, String> via = new LinkedHashMap<>();

  @Option(
      names = "--mongod",
      paramLabel = "PATH",
      description = "In a sandbox: the mongod of --upgrade-to. By default, it is downloaded.")
  private Optional<String> mongod = Optional.empty();

  @Option(
      names = "--keep",
      description =
          "Keeps the copy in the namespace of --into, as a staging set, or refreshes it. It needs storage keys that may only read, in restic's variables.")
  private boolean keep;

  @Option(
      names = "--no-faults",
      description =
          "With --keep: skips the pod deletion, the crash and the volume expansion. status keeps showing the last full rehearsal.")
  private boolean noFaults;

  @Option(
      names = "--scrub",
      paramLabel = "SCRIPT",
      description =
          "Removes personal data before anything else connects: an executable that gets an administrator's MONGODB_URI, or a .js file for mongosh. If it fails or changes nothing, the copy stays closed.")
  private Optional<Path> scrub = Optional.empty();

  @Option(
      names = "--output-dir",
      paramLabel = "DIR",
      description =
          "With --keep: the directory for the copy's manifests, which a refresh replaces. The default is named after its namespace.")
  private Optional<Path> manifests = Optional.empty();

  @Option(
      names = "--dry-run",
      description =
          "Prints the steps, and the pods, volumes and time that they need. It changes nothing.")
  private boolean dryRun;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "How long to wait for a copy that makes no progress. The default is 10m.")
  private Duration timeout = Duration.ofMinutes(10);

  @Option(
      names = "--abort",
      description =
          "Removes an unfinished rehearsal, or a kept copy, with all that it has created.")
  private boolean abort;

  @Option(
      names = "--yes",
      description = "With --abort: confirms the removal of a kept copy and of its Secrets.")
  private boolean yes;

  private List<String> tests = List.of();

  @Override
  public void runs(List<String> after) {
    tests = after;
  }

  @Override
  public Integer call() throws InterruptedException {
    BackupChoice choice = copy.choice(set, streams.environment());
    Invocation invocation =
        Invocation.ofProcess(ResumeArguments.of(spec, choice.restore().to().argument()));
    if (abort) {
      return set.runtime().with(PERMISSIONS, at -> abort(at, choice, invocation));
    }
    checkOptions(choice);
    Optional<TargetVersion> version =
        upgradeTo.map(it -> TargetVersionOptions.parse(it, "--upgrade-image", upgradeImage, via));
    return set.runtime()
        .with(
            PERMISSIONS,
            at -> {
              Optional<UpgradeRequest> upgrade =
                  version.map(it ->
                      TargetVersionOptions.request(
                          at.runtime(), Optional.of(it), true, mongod, progress()::println));
              return rehearse(
                  at,
                  choice,
                  new RehearsalRequest(
                      keep, !noFaults, scrub, tests, upgrade, manifests, timeout, invocation));
            });
  }

  private PrintWriter progress() {
    return new PrintWriter(streams.err(), true);
  }

  private void checkOptions(BackupChoice choice) {
    require(
        !keep || choice.restore().into().isPresent(),
        "--keep needs --into",
        "Name the copy's namespace: --into NAMESPACE");
    require(
        keep || manifests.isEmpty(),
        "--output-dir needs --keep",
        "Add --keep, or omit --output-dir");
    require(
        !keep || choice.restore().serviceAccount().isEmpty(),
        "A kept copy must have no cloud identity, so --keep takes no --service-account",
        "Omit it, and set storage keys that may only read");
    require(keep || !noFaults, "--no-faults needs --keep", "Add --keep, or omit --no-faults");
    require(!yes, "--yes needs --abort", "Omit --yes");
    require(
        upgradeTo.isPresent() || (upgradeImage.isEmpty() && via.isEmpty() && mongod.isEmpty()),
        "--upgrade-image, --via and --mongod need --upgrade-to",
        "Specify the version: --upgrade-to 8.0");
    require(
        mongod.isEmpty() || !set.runtime().isCluster(),
        "--mongod is for a sandbox",
        "On a cluster, specify an image: --upgrade-image IMAGE");
    if (!tests.isEmpty()) {
      ChildProcess.check(tests, streams.environment());
    }
    scrub.ifPresent(this::checkScript);
  }

  private void checkScript(Path script) {
    require(
        Files.isRegularFile(script) && Files.isReadable(script),
        "The script %s can't be read".formatted(script),
        "Check the path after --scrub");
    if (script.toString().endsWith(".js")) {
      require(
          streams.environment().onPath("mongosh").isPresent(),
          "%s needs mongosh, which is not on the PATH".formatted(script),
          "Install it, or name an executable script");
    } else {
      require(
          Files.isExecutable(script),
          "The script %s is not executable".formatted(script),
          "Run: chmod +x " + ShellWord.of(script.toString()));
    }
  }

  private static void require(boolean condition, String problem, String remedy) {
    if (!condition) {
      throw new CommandException(problem, remedy);
    }
  }

  private int rehearse(KubeSession at, BackupChoice choice, RehearsalRequest request)
      throws InterruptedException {
    PrintWriter progress = progress();
    Optional<MongoDeployment> original =
        choice.from().isPresent() ? Optional.empty() : Optional.of(set.select(at));
    Rehearsal rehearsal = Rehearsal.prepare(at, original, choice, request, progress);
    if (dryRun) {
      RehearsalPlan plan = rehearsal.plan();
      print(plan.json(), plan.lines());
      return ExitCode.OK;
    }
    try (ShutdownSignal.Action _ =
        ShutdownSignal.then("rehearsal", () -> progress.println(rehearsal.continuation()))) {
      RehearsalReport report =
          rehearsal.run((operation, wording, interval) ->
              new OperationRunner(wording, interval, timeout, progress::println).run(operation));
      progress.println();
      print(report.json(), report.lines());
      return report.hasPassed() ? ExitCode.OK : ExitCode.NOT_HEALTHY;
    } catch (ApiException e) {
      throw at.runtime().refusal(e, PERMISSIONS).withAdvice(rehearsal.continuation(), false);
    } catch (CommandException e) {
      throw e.withAdvice(rehearsal.continuation(), false);
    }
  }

  private void print(ObjectNode json, List<String> lines) {
    (format.isJson() ? List.of(json.toPrettyString()) : lines).forEach(streams::println);
  }

  /** A repository has no default namespace, and neither has a copy that the user names. */
  private int abort(KubeSession at, BackupChoice choice, Invocation invocation)
      throws InterruptedException {
    Optional<String> into = choice.restore().into();
    Optional<String> source =
        into.isPresent() || choice.from().isPresent()
            ? set.runtime().givenNamespace()
            : Optional.of(at.namespace());
    List<String> lines =
        new RehearsalAbort(at, into, source, set.named(), yes, dryRun).run(invocation, timeout);
    ObjectNode json = Json.object();
    lines.forEach(json.putArray("notes")::add);
    print(json, lines);
    return ExitCode.OK;
  }
}
