package io.setkeeper.status.backup;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.UnclearTime;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.sharding.ClusterBackups;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The reader of a set's backups: their settings in the StatefulSet, and their state on the pods.
 */
public final class SetBackups {
  private SetBackups() {}

  /** The variables that the backup container has by itself; none if there is no such container. */
  public static Map<String, String> variables(JsonNode statefulSet) {
    Map<String, String> variables = new HashMap<>();
    BackupContainer.in(statefulSet).stream()
        .flatMap(container -> Fields.objects(container, "env").stream())
        .filter(variable -> !variable.has("valueFrom"))
        .forEach(it -> variables.put(Json.text(it, "name"), Json.text(it, "value")));
    return variables;
  }

  /**
   * The directory with the backups of a sandbox's StatefulSet; empty if it has none. On a cluster,
   * the same variable can name a bucket, or a directory in the container. There the container has a
   * command, because mongod's image does not have the program.
   */
  public static Optional<BackupDirectory> directory(JsonNode statefulSet) {
    Map<String, String> variables = variables(statefulSet);
    return BackupContainer.in(statefulSet)
        .filter(container -> container.path("command").isEmpty())
        .flatMap(_ -> Optional.ofNullable(variables.get(BackupDirectory.ADDRESS)))
        .map(path -> new BackupDirectory(Path.of(path)))
        .filter(it -> variables.entrySet().containsAll(it.variables().entrySet()));
  }

  /** The time between two base backups of a StatefulSet's data; empty if there are none. */
  public static Optional<Duration> every(JsonNode statefulSet) {
    return Optional.ofNullable(variables(statefulSet).get(BackupSettings.EVERY))
        .map(BackupSettings::period);
  }

  /** The state of the backups, which the sidecar beside their process has written on its pod. */
  public static BackupReport report(Stream<? extends JsonNode> pods) {
    return BackupReport.newest(
        pods.map(pod -> Json.text(pod, "metadata", "annotations", Annotations.BACKUP_REPORT)));
  }

  /** The StatefulSets, as {@code namespace/name}, whose pods report a disabled restore test. */
  public static Set<String> withoutRestoreTest(List<? extends JsonNode> pods) {
    return pods.stream()
        .collect(Collectors.groupingBy(it -> Meta.key(it).replaceFirst("-[0-9]+$", "")))
        .entrySet()
        .stream()
        .filter(it -> report(it.getValue().stream()).isRestoreTestDisabled())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** The backups of a cluster as its pods report them; empty until its config servers have. */
  public static Optional<ClusterBackups> ofCluster(
      ShardedCluster cluster, List<? extends JsonNode> pods) {
    Map<String, ClusterBackups.Saved> sets = new HashMap<>();
    for (MongoSet set : cluster.sets()) {
      BackupReport report = report(pods.stream().filter(it -> set.owns(Json.name(it))));
      sets.put(
          set.name(),
          new ClusterBackups.Saved(
              report.windowsOfBoth(), report.restoreTest(), report.isRestoreTestDisabled()));
    }
    return cluster
        .config()
        .flatMap(config ->
            topology(pods.stream().filter(it -> config.owns(Json.name(it))).toList())
                .map(it -> new ClusterBackups(config.name(), it, sets)));
  }

  /** The seconds that could mean two replica sets of any part of a cluster. */
  public static List<UnclearTime> unclear(ShardedCluster cluster, List<? extends JsonNode> pods) {
    return cluster.sets().stream()
        .map(set -> report(pods.stream().filter(it -> set.owns(Json.name(it)))))
        .flatMap(it -> it.unclear().stream())
        .toList();
  }

  /**
   * The topology that the config servers' pods report. A process that has just taken the backups
   * over has not read it yet, so the report before counts. One from long before may lack shards.
   */
  static Optional<Topology> topology(List<? extends JsonNode> pods) {
    Instant oldest = report(pods.stream()).at().minus(ReportText.SILENCE);
    return pods.stream()
        .map(pod -> report(Stream.of(pod)))
        .filter(it -> it.topology().isPresent() && it.at().isAfter(oldest))
        .max(Comparator.comparing(BackupReport::at))
        .flatMap(BackupReport::topology);
  }
}
