package io.setkeeper.cli.status;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.FormatOption;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.restore.DeploymentInventory;
import io.setkeeper.status.DeploymentStatus;
import io.setkeeper.status.StatusSession;
import io.setkeeper.status.UserOutput;
import io.setkeeper.status.backup.LastRehearsal;
import io.setkeeper.status.overview.Overview;
import io.setkeeper.status.overview.OverviewJson;
import io.setkeeper.status.view.Colours;
import io.setkeeper.status.view.OverviewTable;
import io.setkeeper.status.view.WatchDisplay;
import io.setkeeper.status.vitals.SetVitals;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code setkeeper status}. */
@Command(
    name = "status",
    description = {
      "Shows the state of a replica set or a sharded cluster. Exits with 0 if it is healthy, and"
          + " with 1 if it is not.",
      KubernetesPermissions.WHICH_CLUSTER_TO_READ,
      "MONGODB_USERNAME, MONGODB_PASSWORD, MONGO_SSL_ENABLED and MONGO_TLS_CA override the Secrets."
    })
public final class StatusCommand implements Callable<Integer> {

  @Mixin private Streams streams = new Streams();
  @Mixin private FormatOption format = new FormatOption();
  @Mixin private SetOption set = new SetOption();
  @Mixin private WaitOption waiting = new WaitOption();

  @Option(
      names = {"-w", "--watch"},
      description = "Keeps showing the state until Ctrl-C. json: one line for each change.")
  private boolean watch;

  @Option(
      names = {"-A", "--all-namespaces"},
      description =
          "Lists the replica sets and sharded clusters of all namespaces, one per line, with"
              + " health, version and last restore test. Exits with 0 if all of them are healthy.")
  private boolean all;

  @Option(
      names = "--strict",
      description = "Also exits with 1 if there is a warning, except about the MongoDB version.")
  private boolean strict;

  @Option(names = "--direct", description = "Queries the mongods instead of their sidecars.")
  private boolean direct;

  private Optional<ObjectNode> printed = Optional.empty();

  @Override
  public Integer call() throws InterruptedException {
    waiting.check(!all && !watch);
    if (!all) {
      return set.readingAny(
          direct ? KubernetesPermissions.TO_READ : KubernetesPermissions.TO_VIEW, this::show);
    }
    if (set.named().isPresent()) {
      throw new CommandException(
          "-A lists all replica sets, so it can't be combined with the name " + set.named().get(),
          "Omit the name; or specify its namespace in place of -A: -n NAMESPACE");
    }
    return set.runtime().reading(KubernetesPermissions.TO_READ_ALL, this::showAll);
  }

  private int show(MongoDeployment deployment) throws InterruptedException {
    WatchDisplay display =
        new WatchDisplay(deployment.displayName(), streams.environment(), streams.out());
    Duration pause = Duration.ofMillis(deployment.select(_ -> 500, _ -> 2000));
    try (StatusSession session = new StatusSession(deployment, direct, watch)) {
      DeploymentStatus status;
      do {
        StatusSession.Reading reading =
            waiting.read(
                session::read,
                it -> it.status().healthy() || it.status().isSuspended(),
                it -> it.status().obstacle(),
                streams.err());
        status = reading.status();
        DeploymentInventory unfinished =
            DeploymentInventory.read(deployment, reading.reader(), status);
        Optional<LastRehearsal> rehearsal = LastRehearsal.read(deployment);
        List<String> footer =
            Stream.of(
                    rehearsal.map(it -> "Last rehearsal: " + it.text(Instant.now())).stream(),
                    unfinished.lines().stream(),
                    reading.source().notes().stream())
                .flatMap(it -> it)
                .toList();
        if (format.isJson()) {
          ObjectNode json = unfinished.addTo(reading.source().addTo(status.json()));
          rehearsal.ifPresent(it -> json.set("rehearsal", it.json()));
          print(json);
        } else if (watch) {
          display.update(status, footer);
        } else {
          List<String> advice =
              UserOutput.advice(
                  status.users(), deployment.namespace(), deployment.runtime().kubectlOptions());
          WatchDisplay.render(status, Colours.NONE, advice).forEach(streams::println);
          footer.forEach(streams::println);
        }
      } while (repeatsAfter(pause));
      return exitCode(status.healthy(), status.warnings());
    }
  }

  private int showAll(KubeSession at) throws InterruptedException {
    Overview overview =
        new Overview(
            at.kube(),
            at.runtime(),
            Access.of(streams.environment()),
            KubernetesPermissions.TO_READ,
            Overview.LIMIT);
    Overview.ReportUse use =
        strict || !overview.given().equals(MongodAccess.OPEN)
            ? Overview.ReportUse.IF_NECESSARY
            : Overview.ReportUse.IF_HEALTHY;
    Overview.Listing listing;
    do {
      try {
        listing =
            overview.read(
                direct ? Overview.ReportUse.NEVER : use,
                (read, total) -> progress("Read %d of %d StatefulSets".formatted(read, total)));
      } finally {
        progress("");
      }
      if (format.isJson()) {
        print(OverviewJson.of(listing));
      } else if (isNew(SetVitals.withoutMeasurements(OverviewJson.of(listing)))) {
        printTable(at, listing);
      }
    } while (repeatsAfter(Duration.ofSeconds(5)));

    List<String> warnings = strict ? listing.warnings(Instant.now()) : List.of();
    warnings.forEach(streams.err()::println);
    return exitCode(listing.healthy(), warnings);
  }

  private int exitCode(boolean healthy, List<String> warnings) {
    return healthy && (!strict || warnings.isEmpty()) ? ExitCode.OK : ExitCode.NOT_HEALTHY;
  }

  private void printTable(KubeSession at, Overview.Listing listing) {
    if (listing.sets().isEmpty() && listing.clusters().isEmpty()) {
      streams.err().println("There is no StatefulSet with a mongod --replSet in " + at.runtime());
    } else {
      OverviewTable.render(listing, Instant.now()).forEach(streams::println);
      listing.remedies().forEach(streams.err()::println);
      listing.versionRemedies().forEach(streams.err()::println);
    }
    if (watch) {
      streams.println("");
    }
  }

  private void progress(String line) {
    if (streams.environment().hasTerminal()) {
      streams.err().append("\r\u001b[K" + line).flush();
    }
  }

  private void print(ObjectNode json) {
    if (isNew(SetVitals.withoutMeasurements(json))) {
      streams.println(watch ? json : json.toPrettyString());
    }
  }

  private boolean isNew(ObjectNode json) {
    boolean isNew = !printed.equals(Optional.of(json));
    printed = Optional.of(json);
    return isNew;
  }

  /** A watch stops when its output is closed. The last state then decides the exit code. */
  private boolean repeatsAfter(Duration pause) throws InterruptedException {
    boolean repeats = watch && !streams.out().checkError();
    if (repeats) {
      Thread.sleep(pause);
    }
    return repeats;
  }
}
