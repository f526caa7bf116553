package io.setkeeper.status;

import io.setkeeper.core.sharding.Balancer;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.Shard;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.risk.MissingSafeguards;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON output of {@code status} for a sharded cluster. Its fields are a contract with scripts.
 * Unknown values are null, and times are seconds since 1970.
 */
public final class ClusterJson {
  private ClusterJson() {}

  /** The object for a status. */
  public static ObjectNode of(ClusterStatus status) {
    ObjectNode json =
        Json.object()
            .put("cluster", status.cluster().name())
            .put("namespace", status.cluster().namespace());
    json.put("healthy", status.healthy());
    status.issues().forEach(json.putArray("issues")::add);
    json.put("coordinator", status.coordinator().orElse(null));
    json.set("next", decision(status.routing().decision()));
    json.put("hold", status.routing().hold().orElse(null));
    Optional<Catalog.Known> catalog = status.snapshot().known();
    json.set("balancer", catalog.map(it -> balancer(it.balancer())).orElse(null));
    json.putArray("shards")
        .addAll(ShardStatus.all(status).stream().map(ClusterJson::shard).toList());
    json.put("wantedRouters", status.routing().wantedRouters());
    json.putArray("routers").addAll(status.routers().stream().map(ClusterJson::router).toList());
    ObjectNode mongodb =
        json.putObject("mongodb")
            .put(
                "featureCompatibilityVersion",
                catalog.map(it -> it.features().toString()).orElse(null));
    status.mongodb().versions().forEach(mongodb.putArray("versions")::add);
    json.putArray("problems").addAll(status.problems().stream().map(Problems::json).toList());
    ClusterWarnings warnings = new ClusterWarnings(status);
    json.putArray("warnings")
        .addAll(
            Stream.of(
                    warnings.risks().stream(),
                    status.vitalWarnings().stream(),
                    warnings.version().stream())
                .flatMap(it -> it)
                .map(Problems::json)
                .toList());
    json.putArray("open").addAll(warnings.open().stream().map(MissingSafeguards::json).toList());
    status
        .backups()
        .ifPresent(it ->
            json.set(
                "backup",
                StatusJson.restorable(
                    it.windows().reversed().stream().findFirst(), it.restoreTest())));
    status
        .recovery()
        .filter(_ -> json.has("backup"))
        .ifPresent(
            it -> json.withObjectProperty("backup").set("recovery", StatusJson.recovery(it)));
    json.putArray("sets").addAll(status.sets().stream().map(ClusterJson::set).toList());
    return json;
  }

  private static ObjectNode balancer(Balancer balancer) {
    return Json.object().put("on", balancer.on()).put("window", balancer.window().orElse(null));
  }

  private static ObjectNode set(ClusterSet set) {
    return Json.object()
        .put("statefulSet", set.name())
        .put("role", set.roleLabel())
        .put("replicas", set.state().wanted())
        .put("readyReplicas", set.ready())
        .setAll(set.state().json());
  }

  /** The object for a router. */
  public static ObjectNode router(RouterStatus router) {
    PodInfo pod = router.pod();
    ObjectNode json =
        Json.object()
            .put("pod", pod.name())
            .put("ready", pod.isReady())
            .put("status", pod.status())
            .put("restarts", pod.restarts())
            .put("serves", router.serves())
            .put("version", router.version().orElse(null));
    router.failedStep().ifPresent(it -> json.put("failure", it));
    return json;
  }

  /** The object for a shard. */
  public static ObjectNode shard(ShardStatus shard) {
    ObjectNode json =
        Json.object()
            .put("name", shard.name())
            .put("statefulSet", shard.statefulSet().orElse(null))
            .put("state", shard.state());
    json.put("bytes", shard.bytes().orElse(null))
        .put("chunks", shard.listed().map(Shard::chunks).orElse(null))
        .putNull("databases")
        .putNull("remaining");
    shard.listed().ifPresent(it -> it.databases().first().forEach(json.putArray("databases")::add));
    shard
        .listed()
        .flatMap(Shard::remaining)
        .ifPresent(left -> {
          ObjectNode remaining = json.putObject("remaining").put("jumboChunks", left.jumboChunks());
          left.collections().first().forEach(remaining.putArray("collections")::add);
        });
    return json.set("next", decision(shard.next()));
  }

  private static ObjectNode decision(ClusterDecision decision) {
    String kind =
        switch (decision) {
          case ClusterDecision.Act _ -> "act";
          case ClusterDecision.Wait _ -> "wait";
          case ClusterDecision.Refuse _ -> "refuse";
          case ClusterDecision.Converged _ -> "rest";
        };
    return Json.object()
        .put("kind", kind)
        .put("what", decision.reason().what())
        .put("why", decision.reason().why())
        .put("rule", decision.reason().rule());
  }
}
