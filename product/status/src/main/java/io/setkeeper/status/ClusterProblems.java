package io.setkeeper.status;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterReconciler;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.sharding.Shard;
import io.setkeeper.core.sharding.ShardState;
import io.setkeeper.observe.CoordinatorReport;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.problem.StoppedSets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The problems of a cluster as a whole, each with its remedy. A drain that makes progress is no
 * problem. Pure.
 */
record ClusterProblems(Routing routing) {
  /** The coordinator does not know how the caller reaches the cluster. */
  private static final Pattern COMMAND =
      Pattern.compile("run:? (setkeeper [^;]+?)(?: -n \\S+)?(?=;|$)");

  Stream<Diagnostic> all() {
    ClusterSnapshot snapshot = routing.snapshot();
    Optional<String> unread = snapshot.layout().unknown();
    if (unread.isPresent()) {
      return Stream.of(
          StatusCode.UNREADABLE.error(
              cluster(),
              "its StatefulSets can't be read: " + unread.get(),
              "Try again, with the permissions in docs/security/rbac.md#cli-permissions"));
    }
    List<Diagnostic> parts = ofParts();
    if (!parts.isEmpty()) {
      return parts.stream();
    }
    if (routing.report().isPresent()) {
      return ofReport(routing.report().get());
    }
    return switch (snapshot.catalog()) {
      case Catalog.Unknown(String why, var access) when access.kind().isPresent() ->
          Stream.of(
              StatusCode.SHARDS_UNKNOWN.error(
                  cluster(),
                  "the shards can't be listed: " + why,
                  "Fix the connection to the routers first. They may still be serving clients"));
      case Catalog.Unknown(String why, _) ->
          Stream.of(
              StatusCode.SHARDS_UNKNOWN.error(
                  cluster(),
                  "no router lists the shards: " + why,
                  "A router opens its port when the config servers have a primary. If they have one, read its log: "
                      + log(routing.cluster().routers().getFirst())));
      case Catalog.Known catalog -> ofShards(snapshot.layout(), catalog);
    };
  }

  /** The coordinator reports a shard without a StatefulSet as a refusal. */
  private Stream<Diagnostic> ofReport(CoordinatorReport report) {
    String why = report.decision().reason().why();
    String remedy = "If this persists, read the sidecar's log on the config servers' primary";
    if (report.decision() instanceof ClusterDecision.Refuse refused) {
      return Stream.of(refusal(cluster(), refused));
    }
    if (report.listed().orElse(0) == 0) {
      StatusCode code =
          report.listed().isEmpty() ? StatusCode.SHARDS_UNKNOWN : StatusCode.SHARDS_MISSING;
      return Stream.of(code.error(cluster(), "no shard is known: " + why, remedy));
    }
    return routing.cluster().parts(ClusterRole.SHARD).stream()
        .map(ShardedCluster.Part::name)
        .filter(_ -> routing.hold().isEmpty())
        .filter(
            it -> report.state(it) == ShardState.JOINING || report.state(it) == ShardState.UNKNOWN)
        .map(it ->
            StatusCode.SHARD_NOT_ADDED.error(
                "statefulset/" + it, "it has not been added as a shard yet", remedy));
  }

  /** The problem of config servers without a primary. */
  Diagnostic withoutPrimary(MongoSet config) {
    return StatusCode.CONFIG_PRIMARY_MISSING.error(
        "statefulset/" + config.name(),
        "no primary of the config servers answers; without them, authentication and writes soon"
            + " fail, and no router or shard member can start",
        "Do not restart other pods until they are available. Find out what they are waiting for:"
            + " "
            + routing.command("explain", config.name()));
  }

  /** The one problem of a cluster whose StatefulSets are all scaled to zero. */
  Diagnostic stopped(Stream<Diagnostic> ofSets) {
    return StatusCode.STOPPED.error(
        cluster(),
        "it is stopped: all its StatefulSets have 0 replicas",
        Stream.concat(ofSets.map(Diagnostic::remedy), Stream.of(startRouters()))
            .collect(Collectors.joining("\n")));
  }

  private String startRouters() {
    return routing.cluster().parts(ClusterRole.ROUTER).stream()
        .map(it ->
            "Start %s: setkeeper scale statefulset/%s --replicas=%d%s"
                .formatted(
                    it.name(),
                    it.name(),
                    StoppedSets.appliedReplicas(it.statefulSet()).orElse(2),
                    routing.options()))
        .reduce("%s\n%s"::formatted)
        .orElse(apply("the routers' StatefulSet"));
  }

  private List<Diagnostic> ofParts() {
    ShardedCluster cluster = routing.cluster();
    List<Diagnostic> all = new ArrayList<>();
    if (cluster.config().isEmpty()) {
      all.add(
          StatusCode.CONFIG_SERVERS_MISSING.error(
              cluster(),
              "it has no config servers, which store the cluster's metadata",
              apply("their StatefulSet") + ", and reuse its previous PVCs if it had any"));
    }
    if (routing.wantedRouters() == 0) {
      all.add(
          StatusCode.ROUTERS_MISSING.error(
              cluster(), "it has no router, so no client can reach it", startRouters()));
    }
    if (cluster.parts(ClusterRole.CONFIG).size() > 1
        && routing.decision() instanceof ClusterDecision.Refuse refused) {
      all.add(refusal(cluster(), refused));
    }
    return all;
  }

  private Stream<Diagnostic> ofShards(ClusterLayout layout, Catalog.Known catalog) {
    List<Diagnostic> all = new ArrayList<>();
    catalog.shards().stream()
        .filter(it -> layout.partOf(it).isEmpty())
        .map(this::missing)
        .forEach(all::add);
    layout.parts(ClusterRole.SHARD).forEach(it -> ofShard(it.name(), catalog).ifPresent(all::add));
    if (all.isEmpty() && catalog.shards().isEmpty()) {
      all.add(
          StatusCode.SHARDS_MISSING.error(
              cluster(), "it has no shard, so writes fail", apply("the StatefulSet of a shard")));
    }
    return all.stream();
  }

  private Diagnostic missing(Shard shard) {
    return StatusCode.SHARD_WITHOUT_STATEFULSET.error(
        "shard/" + shard.name(),
        "the cluster lists it, but its StatefulSet is missing; requests for its data fail without its pods",
        apply("its StatefulSet")
            + ". Keep its PVCs, which hold the data"
            + " (docs/operate/troubleshooting.md#a-shard-has-no-statefulset)");
  }

  private Optional<Diagnostic> ofShard(String name, Catalog.Known catalog) {
    String object = "statefulset/" + name;
    ClusterDecision decision = ClusterReconciler.decide(routing.snapshot(), name);
    if (decision instanceof ClusterDecision.Refuse refused) {
      return Optional.of(refusal(object, refused));
    }
    // The operation that holds a further shard back waits for a healthy cluster.
    boolean isHeld = routing.hold().isPresent() && !catalog.shards().isEmpty();
    if (routing.snapshot().state(name) != ShardState.JOINING || isHeld) {
      return Optional.empty();
    }
    return Optional.of(
        decision instanceof ClusterDecision.Act
            ? StatusCode.SHARD_NOT_ADDED.error(
                object,
                "it is ready, but has not been added as a shard yet",
                "The sidecar of the config servers' primary adds it within seconds. "
                    + lastDecision()
                    + ". If this persists, read its log. Find that pod: "
                    + routing.command("status", routing.cluster().config().orElseThrow().name()))
            : StatusCode.SHARD_NOT_ADDED.error(
                object,
                "it has not been added as a shard yet: " + decision.reason().why(),
                "It is added automatically afterwards. If this persists: "
                    + routing.command("explain", name)));
  }

  private String lastDecision() {
    return routing
        .lastDecision()
        .map(ClusterDecision::reason)
        .map(it -> "Its last decision was \"%s\" (%s)".formatted(it.what(), it.why()))
        .orElse("It reports no decision");
  }

  private Diagnostic refusal(String object, ClusterDecision.Refuse refused) {
    Diagnostic why = refused.diagnostic();
    String remedy =
        COMMAND
            .matcher(why.remedy())
            .replaceAll("run: $1" + Matcher.quoteReplacement(routing.options()));
    return why.withObject(object)
        .withCause(refused.what() + ": " + why.cause())
        .withRemedy(Character.toUpperCase(remedy.charAt(0)) + remedy.substring(1));
  }

  private String apply(String what) {
    return "Apply %s, with the label %s=%s"
        .formatted(what, Labels.CLUSTER, routing.cluster().name());
  }

  private String log(MongoSet routers) {
    return "setkeeper logs %s-%d -c %s%s"
        .formatted(routers.name(), routers.firstOrdinal(), routers.container(), routing.options());
  }

  private String cluster() {
    return routing.cluster().toString();
  }
}
