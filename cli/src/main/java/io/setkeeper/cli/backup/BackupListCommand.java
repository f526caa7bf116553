package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.FormatOption;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.status.backup.BackupDirectory;
import io.setkeeper.status.backup.ClusterRepository;
import io.setkeeper.status.backup.DirectRepositoryReader;
import io.setkeeper.status.backup.SetBackups;
import io.setkeeper.status.backup.StoredCluster;
import io.setkeeper.status.backup.StoredSets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code setkeeper backup list}. */
@Command(
    name = "list",
    description = {
      "Lists the contents of a backup repository: its StatefulSets, recovery windows, base"
          + " backups and last restore test. It does not write to the repository.",
      "Without --from, it lists the backups of a replica set or a sharded cluster. "
          + KubernetesPermissions.WHICH_CLUSTER_TO_READ
    })
final class BackupListCommand implements Callable<Integer> {
  private static final String PERMISSIONS = "get and list on statefulsets.apps and pods";

  @Mixin private Streams streams = new Streams();

  @Mixin private SetOption set = new SetOption();

  @Option(names = "--from", paramLabel = "REPOSITORY", description = FromOption.REPOSITORY)
  private Optional<String> from = Optional.empty();

  @Mixin private ReceivedBeforeOption receivedBefore = new ReceivedBeforeOption();
  @Mixin private FormatOption format = new FormatOption();

  @Override
  public Integer call() throws InterruptedException {
    Optional<Instant> cutoff = receivedBefore.with(from);
    if (from.isEmpty()) {
      return set.readingAny(
          PERMISSIONS,
          SetOption.either(
              opened -> listOwn(opened, why -> printReport(opened, why)), this::listCluster));
    }
    DirectRepositoryReader repository =
        new DirectRepositoryReader(from.get(), streams.environment(), cutoff);
    return print(repository.list().only(set.runtime().givenNamespace(), set.named()));
  }

  private int listCluster(MongoDeployment.Sharded opened) throws InterruptedException {
    MongoSet any =
        opened.cluster().sets().stream()
            .findFirst()
            .orElseThrow(() ->
                new CommandException(
                    opened.cluster() + " has only routers",
                    "Specify its repository: --from REPOSITORY"));
    return listOwn(opened.open(any), why -> printReports(opened, why));
  }

  /** Lists the repository of a set, or else says why it can't be read from here. */
  private int listOwn(MongoDeployment.ReplicaSet opened, ToIntFunction<String> otherwise)
      throws InterruptedException {
    ObjectNode statefulSet = opened.kube().find(opened.set().ref()).orElseThrow(opened.set()::gone);
    if (BackupContainer.in(statefulSet).isEmpty()) {
      throw new CommandException(
          "statefulset/%s has no backups".formatted(opened.set().name()),
          "Enable backups (docs/backup/configure.md), or specify a repository: --from REPOSITORY");
    }
    Set<String> untested =
        SetBackups.withoutRestoreTest(opened.kube().list(Kind.POD, opened.set().namespace()));
    Optional<BackupDirectory> directory =
        SetBackups.directory(statefulSet).filter(_ -> opened.runtime().isLocal());
    if (directory.isPresent()) {
      return print(directory.get().open(streams.environment()).list().withUntested(untested));
    }
    ClusterRepository theirs = new ClusterRepository(opened.kube(), statefulSet);
    try {
      return print(theirs.listIfReachable(streams.environment()).withUntested(untested));
    } catch (CommandException refusal) {
      return otherwise.applyAsInt(refusal.what());
    }
  }

  private int print(StoredSets sets) {
    if (format.isJson()) {
      streams.println(sets.json().toPrettyString());
    } else {
      sets.lines(text()).forEach(streams::println);
    }
    return ExitCode.OK;
  }

  private void warn(String why) {
    streams
        .err()
        .println(
            why
                + ". This is what the pods report; for more: setkeeper backup list --from REPOSITORY");
  }

  private int printReports(MongoDeployment.Sharded opened, String why) {
    warn(why);
    ShardedCluster cluster = opened.cluster();
    List<JsonNode> pods = opened.kube().list(Kind.POD, cluster.namespace());
    Optional<StoredCluster> whole =
        SetBackups.ofCluster(cluster, pods).map(it -> new StoredCluster(cluster.namespace(), it));
    if (format.isJson()) {
      ObjectNode json = Json.object().put("source", "pods");
      json.putArray("clusters").addAll(whole.map(StoredCluster::json).stream().toList());
      for (MongoSet each : cluster.sets()) {
        BackupReport report =
            SetBackups.report(pods.stream().filter(it -> each.owns(Json.name(it))));
        Json.list(json, "statefulSets")
            .addAll(Json.list(StoredSets.json(each, report), "statefulSets"));
      }
      streams.println(json.toPrettyString());
    } else {
      whole
          .map(it -> it.lines(text()))
          .orElse(List.of(text().of(cluster.toString(), BackupReport.NONE)))
          .forEach(streams::println);
    }
    return ExitCode.OK;
  }

  private int printReport(MongoDeployment.ReplicaSet opened, String why) {
    warn(why);
    BackupReport report = SetBackups.report(opened.set().pods(opened.kube()).stream());
    streams.println(
        format.isJson()
            ? StoredSets.json(opened.set(), report).toPrettyString()
            : ShardedCluster.of(opened.kube(), opened.set()).isPresent()
                ? text().ofSharded(opened.set().setName(), report)
                : text().of(opened.set().setName(), report));
    return ExitCode.OK;
  }

  private static ReportText text() {
    return new ReportText(Instant.now(), ZoneId.systemDefault());
  }
}
