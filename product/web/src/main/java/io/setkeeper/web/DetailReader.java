package io.setkeeper.web;

import io.setkeeper.history.History;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.SavedStatefulSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.repository.log.LogQuery;
import io.setkeeper.restore.DeploymentInventory;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.ClusterStatusReader;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.advise.AdviceReader;
import io.setkeeper.status.backup.log.BackupLog;
import io.setkeeper.status.backup.log.EventFilter;
import io.setkeeper.status.explain.SetExplanation;
import io.setkeeper.status.history.DeploymentHistory;
import io.setkeeper.status.history.SetHistory;
import io.setkeeper.status.overview.Overview;
import io.setkeeper.status.overview.ReaderCache;
import io.setkeeper.status.overview.SetRow;
import io.setkeeper.status.risk.NodeZones;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The reader of a deployment that is open in the web UI. Used by one thread. */
final class DetailReader implements Feeds.Source<ObjectNode> {
  private static final int SMALLEST_BURST = 10;

  private final Site site;
  private final Query.Name name;
  private final LoadRates load = new LoadRates();
  private Optional<Connections> open = Optional.empty();

  DetailReader(Site site, Query.Name name) {
    this.site = site;
    this.name = name;
  }

  /** What is kept between readings, as long as the site has the same client. */
  private record Connections(
      Overview at,
      NodeZones zones,
      ReaderCache<StatusReader> set,
      ReaderCache<ClusterStatusReader> cluster) {}

  @Override
  public ObjectNode read() {
    return site.with(at -> name.isCluster() ? cluster(connect(at)) : set(connect(at)));
  }

  private Connections connect(Overview at) {
    if (open.filter(it -> it.at().equals(at)).isEmpty()) {
      close();
      open =
          Optional.of(
              new Connections(
                  at, new NodeZones(at.kube()), new ReaderCache<>(), new ReaderCache<>()));
    }
    return open.orElseThrow();
  }

  /** The history and the backups are known even if no member can be queried. */
  private ObjectNode set(Connections connections) {
    Overview at = connections.at();
    JsonNode statefulSet = statefulSet(at);
    SetRow row = at.row(statefulSet, connections.set()).orElseThrow(() -> missingSet(at));
    MongoSet set = row.summary().set();
    Instant now = Instant.now();
    Optional<SetDetail.Members> members = row.state().map(it -> members(connections, set, it, now));
    MongoDeployment deployment = new MongoDeployment.ReplicaSet(at.kube(), at.runtime(), set);
    SetHistory history = history(at, deployment, now);
    ObjectNode json =
        WebJson.detail(
            new SetDetail(at.runtime(), now, statefulSet, row, members, history),
            row.answers()
                .map(
                    it -> DeploymentInventory.read(deployment, connections.set().get(), it.state()))
                .orElseGet(() -> DeploymentInventory.readRestores(deployment)));
    return row.answers().isEmpty() ? json : withLoad(json, () -> List.of(connections.set().get()));
  }

  private ObjectNode withLoad(ObjectNode json, Supplier<List<StatusReader>> sets) {
    load.point(Instant.now(), () -> LoadRates.sample(sets.get()))
        .ifPresent(it -> json.set("load", it));
    return json;
  }

  /** Reads the advice, with connections of its own. */
  ObjectNode advise(Instant since) {
    return AnalysisJson.advice(
        site.with(at -> AdviceReader.read(deployment(at), at::access, since)));
  }

  /** Searches the oplog in the backups, as {@code setkeeper backup log} does by default. */
  ObjectNode findAccidents(Instant since) {
    List<String> warnings = new CopyOnWriteArrayList<>();
    EventFilter filter =
        new EventFilter(new LogQuery(since, SMALLEST_BURST), Optional.empty(), false);
    JsonNode log =
        site.with(at ->
            search(BackupLog.of(deployment(at), filter, Environment.ofProcess(), warnings::add)));
    return AnalysisJson.accidents(log, warnings, Instant.now());
  }

  private static JsonNode search(BackupLog log) {
    try {
      return log.json();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CancellationException();
    }
  }

  private MongoDeployment deployment(Overview at) {
    if (name.isCluster()) {
      return new MongoDeployment.Sharded(at.kube(), at.runtime(), shardedCluster(at));
    }
    JsonNode statefulSet = statefulSet(at);
    return new MongoDeployment.ReplicaSet(
        at.kube(),
        at.runtime(),
        MongoSet.of(at.kube(), statefulSet).orElseThrow(() -> missingSet(at)));
  }

  private JsonNode statefulSet(Overview at) {
    return at.kube()
        .find(Ref.to(Kind.STATEFUL_SET, name.namespace(), name.name()))
        .orElseThrow(() -> missingSet(at));
  }

  private CommandException missingSet(Overview at) {
    return SavedStatefulSet.interrupted(at.kube(), name.namespace(), Optional.of(name.name()))
        .orElseGet(() -> missing("StatefulSet '" + name.name() + "' with a mongod --replSet"));
  }

  private ShardedCluster shardedCluster(Overview at) {
    return ShardedCluster.find(at.kube(), name.namespace(), name.name())
        .orElseThrow(() -> missing("sharded cluster '" + name.name() + "'"));
  }

  private static SetDetail.Members members(
      Connections connections, MongoSet set, StatusSnapshot state, Instant now) {
    StatusReader reader = connections.set().get();
    SetExplanation explanation =
        SetExplanation.of(
            connections.at().runtime().toString(),
            now,
            set.namespace(),
            set.name(),
            set.setName(),
            reader.snapshot(),
            state.pods());
    Map<Integer, Integer> sources =
        explanation
            .seen()
            .flatMap(_ -> explanation.snapshot().selfPod())
            .flatMap(pod -> reader.send(pod, Mongods::syncSources))
            .orElse(Map.of());
    Map<String, String> byPod = new HashMap<>();
    connections
        .zones()
        .addTo(reader.snapshot())
        .pods()
        .forEach(pod -> pod.zone().ifPresent(zone -> byPod.put(pod.name(), zone)));
    return new SetDetail.Members(state, explanation, byPod, sources);
  }

  private ObjectNode cluster(Connections connections) {
    Overview at = connections.at();
    ShardedCluster cluster = shardedCluster(at);
    MongoSet first = cluster.parts().getFirst().set();
    MongodAccess access = connections.cluster().access(first, () -> at.access(first));
    ClusterStatusReader reader = connections.cluster().orOpen(() -> at.open(cluster));
    ClusterStatus status = reader.diagnose();
    MongoDeployment deployment = new MongoDeployment.Sharded(at.kube(), at.runtime(), cluster);
    SetHistory history = history(at, deployment, status.at());
    ObjectNode json =
        WebJson.detail(
            new ClusterDetail(at.runtime(), status, history, access.credentials()),
            DeploymentInventory.read(deployment, reader, status));
    return withLoad(json, () -> status.sets().stream().map(it -> reader.reader(it.set())).toList());
  }

  private CommandException missing(String what) {
    return new CommandException(
        "There is no %s in namespace '%s'".formatted(what, name.namespace()),
        "It may have been deleted");
  }

  private SetHistory history(Overview at, MongoDeployment deployment, Instant now) {
    try {
      return DeploymentHistory.read(deployment, now).merged();
    } catch (ApiException e) {
      String note =
          "The history can't be read. " + at.runtime().refusal(e, at.permissions()).what();
      return SetHistory.of(name.namespace(), name.name(), History.EMPTY, false, now, List.of(note));
    }
  }

  @Override
  public void close() {
    open.ifPresent(it -> it.set().close());
    open.ifPresent(it -> it.cluster().close());
  }
}
