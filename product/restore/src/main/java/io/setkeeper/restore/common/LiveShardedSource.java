package io.setkeeper.restore.common;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.repository.report.ReplicaSetLineage;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.status.backup.SetBackups;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A sharded cluster of which at least the config servers' StatefulSet exists. Its pods may be down.
 *
 * @param notes receives what the user should know
 * @param running the deployment whose members may be asked
 */
public record LiveShardedSource(
    Kube kube,
    ShardedCluster cluster,
    InstantSource clock,
    Consumer<String> notes,
    Optional<MongoDeployment> running)
    implements RestoreSource {
  /** A source that asks no member. */
  public LiveShardedSource(
      Kube kube, ShardedCluster cluster, InstantSource clock, Consumer<String> notes) {
    this(kube, cluster, clock, notes, Optional.empty());
  }

  @Override
  public void adapt(ObjectNode object) {
    running.ifPresent(it -> new RunningUsers(it).addTo(object));
  }

  @Override
  public void requestArchive() {
    running.ifPresent(it -> new RunningArchive(it).request());
  }

  @Override
  public MongoSet set() {
    return cluster
        .config()
        .orElseThrow(() ->
            new CommandException(
                cluster + " has no StatefulSet of config servers",
                "Restore it from its repository: --from REPOSITORY"));
  }

  @Override
  public Archive archive() {
    List<JsonNode> pods = kube.list(Kind.POD, cluster.namespace());
    ClusterBackups reported = SetBackups.ofCluster(cluster, pods).orElseGet(this::presumed);
    List<String> silent = reported.behind(0);
    Map<String, ClusterBackups.Saved> sets = new HashMap<>(reported.sets());
    ClusterBackups.Saved unknown =
        new ClusterBackups.Saved(
            List.of(new Window(0, clock.instant().getEpochSecond())), Optional.empty());
    silent.forEach(name -> sets.put(name, unknown));
    // The config servers may not have reported the last minutes of a shard that has just left.
    long lately = clock.instant().minus(ReportText.SILENCE).getEpochSecond();
    reported.topology().shards().stream()
        .filter(it -> it.member().to() > lately)
        .forEach(it -> sets.putIfAbsent(it.statefulSet(), unknown));
    BackupReport own = SetBackups.report(pods.stream().filter(it -> set().owns(Json.name(it))));
    ClusterBackups backups = new ClusterBackups(reported.config(), reported.topology(), sets);
    return new Archive(
        backups.windows(),
        true,
        true,
        ReplicaSetLineage.of(own),
        Optional.of(backups),
        silent,
        SetBackups.unclear(cluster, pods));
  }

  /** Without a report, the shards are taken to be the present ones. The restored data decides. */
  private ClusterBackups presumed() {
    return new ClusterBackups(
        set().name(),
        new Topology(
            cluster.name(),
            cluster.shards().stream()
                .map(it -> new Topology.Shard(it.setName(), it.name(), 0))
                .toList(),
            List.of()),
        Map.of());
  }

  @Override
  public boolean isSharded() {
    return true;
  }

  @Override
  public List<Original> shards(List<Topology.Shard> shards) {
    return shards.stream().map(this::shard).toList();
  }

  @Override
  public List<Original> routers() {
    return cluster.routers().stream().map(this::read).toList();
  }

  private Original shard(Topology.Shard shard) {
    if (shard.statefulSet().equals(set().name())) {
      throw new BlockedException(RestoreReason.CONFIG_SHARD.with());
    }
    return cluster.shards().stream()
        .filter(it -> it.setName().equals(shard.set()))
        .findFirst()
        .map(this::read)
        .orElseGet(() -> deleted(shard));
  }

  private Original deleted(Topology.Shard shard) {
    MongoSet model = cluster.shards().stream().findFirst().orElseGet(this::set);
    notes.accept(
        ("statefulset/%s was a shard at the target time, but no longer exists. It is recreated"
                + " with the settings of statefulset/%s")
            .formatted(shard.statefulSet(), model.name()));
    return new DerivedParts(cluster.name(), read(model)).shard(shard);
  }

  @Override
  public Original read() {
    return read(set());
  }

  private Original read(MongoSet set) {
    return new LiveSource(kube, set, new Environment(Map.of()), notes).read();
  }
}
