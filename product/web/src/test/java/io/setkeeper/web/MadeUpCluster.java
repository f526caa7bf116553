package io.setkeeper.web;

import static io.setkeeper.web.MadeUpSet.NOW;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.Balancer;
import io.setkeeper.core.sharding.Candidate;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterRequests;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.sharding.NameList;
import io.setkeeper.core.sharding.Shard;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.restore.DeploymentInventory;
import io.setkeeper.status.BackupStatus;
import io.setkeeper.status.ClusterSet;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.RouterStatus;
import io.setkeeper.status.Routing;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.history.DeploymentHistory;
import io.setkeeper.status.overview.ClusterRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The sharded cluster {@code orders}, with three shards and two routers. The product's own code
 * judges it.
 */
final class MadeUpCluster {
  private static final String CONFIG = "orders-config";
  private static final String ROUTER = "orders-router";
  private static final List<String> SHARDS =
      List.of("orders-shard-0", "orders-shard-1", "orders-shard-2");

  private final Map<String, MadeUpSet> parts = new TreeMap<>();
  private final Map<String, Shard> listed = new TreeMap<>();
  private final Map<String, ClusterRequests> orders = new HashMap<>();
  private final Map<String, Candidate> candidates = new HashMap<>();
  private Optional<ClusterDecision> lastDecision = Optional.empty();
  private int serving = 2;
  private Optional<Mongod.Unknown> routerFailure = Optional.empty();
  private List<Diagnostic> diagnosis = List.of();

  MadeUpCluster() {
    parts.put(CONFIG, new MadeUpSet("shop", CONFIG, 3));
    parts.put(ROUTER, new MadeUpSet("shop", ROUTER, 2));
    for (String name : SHARDS) {
      parts.put(name, new MadeUpSet("shop", name, 3));
      list(name, 148 - 11L * listed.size(), Optional.empty());
    }
  }

  private void list(String name, long chunks, Optional<Shard.Remaining> left) {
    listed.put(
        name,
        new Shard(
            name,
            name,
            hosts(name),
            left.isPresent(),
            Set.of(),
            chunks,
            OptionalLong.of(chunks * (3L << 30)),
            NameList.of(List.of("db" + chunks)),
            NameList.EMPTY,
            left));
  }

  /** The last shard drains, and has 41 chunks left. */
  MadeUpCluster draining(int jumboChunks) {
    list(
        SHARDS.getLast(),
        41,
        Optional.of(new Shard.Remaining(NameList.EMPTY, jumboChunks, NameList.EMPTY, false)));
    return annotated(SHARDS.getLast(), Annotations.DRAIN, "true");
  }

  MadeUpCluster annotated(String statefulSet, String key, String value) {
    orders.put(statefulSet, ClusterRequests.of(Map.of(key, value)));
    return this;
  }

  MadeUpCluster unlisted(String shard, Candidate candidate) {
    listed.remove(shard);
    candidates.put(shard, candidate);
    return this;
  }

  MadeUpCluster without(String statefulSet) {
    parts.remove(statefulSet);
    return this;
  }

  MadeUpCluster down(String statefulSet, int member) {
    part(statefulSet).with(member, MemberState.DOWN);
    return this;
  }

  MadeUpCluster serving(int routers) {
    serving = routers;
    return this;
  }

  /** The second router is ready, but can't be queried. */
  MadeUpCluster withRouterFailure(String why, Diagnostic... found) {
    routerFailure = Optional.of(new Mongod.Unknown(why, false, AccessFailure.HANDSHAKE));
    diagnosis = List.of(found);
    return this;
  }

  MadeUpSet part(String statefulSet) {
    return Objects.requireNonNull(parts.get(statefulSet));
  }

  ClusterStatus status() {
    Routing routing = routing();
    BackupReport report = MadeUpPast.VERIFIED;
    ClusterBackups backups =
        new ClusterBackups(
            CONFIG,
            new Topology(
                "orders",
                SHARDS.stream().map(it -> new Topology.Shard(it, it, 0)).toList(),
                List.of()),
            sets()
                .collect(
                    Collectors.toMap(
                        it -> it,
                        _ -> new ClusterBackups.Saved(report.windows(), report.restoreTest()))));
    List<ClusterSet> sets =
        sets()
            .map(name -> {
              StatusSnapshot state = part(name).row().state().orElseThrow();
              return new ClusterSet(
                  part(name).set(),
                  role(name),
                  state.with(state.status().withBackup(Optional.of(new BackupStatus(report, "")))));
            })
            .toList();
    return new ClusterStatus(NOW, routing, sets, Optional.of(backups), Optional.empty(), diagnosis);
  }

  ClusterRow row() {
    return ClusterRow.of(
        routing().cluster(),
        Optional.of(routing()),
        Optional.empty(),
        sets().map(it -> part(it).row()).toList());
  }

  /** The first shard had a failover in the last night. */
  DeploymentHistory history() {
    return new DeploymentHistory(
        "shop",
        Optional.of("orders"),
        NOW,
        sets()
            .map(it -> it.equals(SHARDS.getFirst()) ? part(it).history() : part(it).quietHistory())
            .toList());
  }

  ObjectNode detail() {
    return WebJson.detail(
        new ClusterDetail(
            MadeUpSet.prod(),
            status(),
            history().merged(),
            Optional.of(Credentials.of("setkeeper", "sesame"))),
        new DeploymentInventory(List.of(), List.of()));
  }

  /** A shard is ready, but the coordinator has decided something else than to add it. */
  MadeUpCluster overlooked(String shard, ClusterDecision decision) {
    lastDecision = Optional.of(decision);
    return unlisted(
        shard,
        new Candidate.New((Mongod.InSet) part(shard).snapshot().ownMongod(), true, List.of()));
  }

  private Stream<String> sets() {
    return parts.keySet().stream().filter(it -> !it.equals(ROUTER));
  }

  private Routing routing() {
    List<RouterStatus> routers =
        parts.containsKey(ROUTER) ? List.of(router(0), router(1)) : List.of();
    Catalog catalog =
        routers.stream().anyMatch(RouterStatus::serves)
            ? new Catalog.Known(
                "id",
                hosts(CONFIG),
                new MongoVersion(8, 0),
                List.copyOf(listed.values()),
                new Balancer(true, false, Optional.empty()),
                Set.of(),
                List.of(),
                Map.of())
            : new Catalog.Unknown("no router runs");
    return new Routing(
        new ShardedCluster("shop", "orders", parts.keySet().stream().map(this::object).toList()),
        new ClusterSnapshot(
            ClusterLayout.of("orders", parts.keySet().stream().map(this::view).toList()),
            catalog,
            candidates),
        routers,
        List.of(),
        " -n shop",
        Optional.empty(),
        lastDecision);
  }

  private ShardedCluster.Part object(String name) {
    ObjectNode json = Json.object();
    json.putObject("status")
        .put("readyReplicas", name.equals(ROUTER) ? serving : part(name).row().summary().ready());
    return new ShardedCluster.Part(role(name), part(name).set(), json);
  }

  private ClusterPart view(String name) {
    return new ClusterPart(
        role(name),
        new StatefulSetView.Known(
            "shop", name, part(name).set().replicas(), 0, false, true, AnnotationSpec.NONE),
        name,
        "",
        orders.getOrDefault(name, ClusterRequests.NONE),
        hosts(name),
        candidates.containsKey(name) ? part(name).snapshot().pods() : List.of());
  }

  private RouterStatus router(int ordinal) {
    boolean serves = ordinal < serving;
    return new RouterStatus(
        new PodInfo(
            ROUTER + "-" + ordinal,
            serves ? 1 : 0,
            serves ? "Running" : "CrashLoopBackOff",
            List.of(new PodInfo.Container("mongos", OptionalLong.empty(), serves ? 0 : 4, ""))),
        Optional.of("8.0.23").filter(_ -> serves),
        routerFailure.filter(_ -> ordinal == 1));
  }

  private static ClusterRole role(String name) {
    return Map.of(CONFIG, ClusterRole.CONFIG, ROUTER, ClusterRole.ROUTER)
        .getOrDefault(name, ClusterRole.SHARD);
  }

  private static List<HostPort> hosts(String name) {
    return List.of(new HostPort(name + "-0." + name, 27017));
  }
}
