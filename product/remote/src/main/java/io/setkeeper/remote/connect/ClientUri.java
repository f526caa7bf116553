package io.setkeeper.remote.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.proxy.ConnectionString;
import io.setkeeper.proxy.MemberAddress;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.remote.cluster.SituationReader;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The connection strings that clients get for a deployment. */
public final class ClientUri {
  private static final String SCHEME = "mongodb://";

  private ClientUri() {}

  /**
   * The connection string of a deployment, without credentials.
   *
   * @param inside whether it is for pods; otherwise it names a sandbox's proxies
   */
  public static String of(MongoDeployment deployment, boolean inside) {
    RuntimeTarget runtime = deployment.runtime();
    return deployment.select(
        set -> {
          List<String> pods = set.pods(deployment.kube()).stream().map(Json::name).toList();
          return inside
              ? inside(set, pods)
              : runtime.connection(set, pods).orElseThrow(() -> noPods(set));
        },
        cluster ->
            (inside ? inside(cluster) : runtime.connection(cluster))
                .orElseThrow(cluster::noRouter));
  }

  /** The warning for a command that leads clients to one set of a sharded cluster. */
  public static Optional<String> bypassWarning(MongoDeployment deployment, String command) {
    if (!(deployment
        instanceof MongoDeployment.ReplicaSet(Kube kube, RuntimeTarget runtime, MongoSet set))) {
      return Optional.empty();
    }
    return ShardedCluster.of(kube, set)
        .map(cluster ->
            "Warning: statefulset/%s %s of %s. Writes that bypass the routers can be lost, or damage the cluster. For applications: setkeeper %s %s%s"
                .formatted(
                    set.name(),
                    cluster.shards().contains(set) ? "is a shard" : "has the config servers",
                    cluster,
                    command,
                    cluster,
                    runtime.options(set.namespace())));
  }

  /** The note for a standby, or a set whose clients still work with the source of a migration. */
  public static Optional<String> migrationNote(MongoDeployment deployment) {
    Situation situation = SituationReader.read(deployment.kube(), deployment.servers().ref());
    String seeds =
        situation.join().stream()
            .flatMap(it -> it.seeds().stream())
            .map(HostPort::toString)
            .collect(Collectors.joining(", "));
    return situation
        .placeOfPrimary()
        .map(it ->
            "Note: %s. Clients are sent there, and must be able to reach %s".formatted(it, seeds));
  }

  /** Adds the default database to a connection string that names none. */
  public static String withDatabase(String uri, String database) {
    return uri.endsWith("/")
        ? uri + encoded(database)
        : uri.replace("/?", "/" + encoded(database) + "?");
  }

  /** Adds credentials to a connection string. The result is not for logs. */
  public static String withCredentials(String uri, Credentials credentials) {
    return "%s%s:%s@%s%sauthSource=%s%s"
        .formatted(
            SCHEME,
            encoded(credentials.user()),
            encoded(credentials.password()),
            uri.substring(SCHEME.length()),
            uri.contains("?") ? "&" : "?",
            encoded(credentials.authSource()),
            credentials.mechanism().map(name -> "&authMechanism=" + name).orElse(""));
  }

  /** The string for clients inside the Kubernetes cluster, with these pods as its seeds. */
  public static String inside(MongoSet set, List<String> pods) {
    List<MemberAddress> members =
        pods.stream().flatMap(pod -> MemberAddress.parse(set.host(pod)).stream()).toList();
    if (members.isEmpty()) {
      throw noPods(set);
    }
    return ConnectionString.inside(set.setName(), members) + (set.demandsTls() ? "&tls=true" : "");
  }

  /**
   * The same for a sharded cluster; empty if it has no router. Drivers discover no routers, so it
   * names all that the StatefulSets want.
   */
  public static Optional<String> inside(ShardedCluster cluster) {
    String options = cluster.routers().stream().anyMatch(MongoSet::demandsTls) ? "?tls=true" : "";
    return Optional.of(routers(cluster))
        .filter(all -> !all.isEmpty())
        .map(all -> ConnectionString.ofRouters(all) + options);
  }

  /** The routers' addresses. */
  public static List<MemberAddress> routers(ShardedCluster cluster) {
    return cluster.routers().stream()
        .flatMap(set ->
            set.wantedPods().stream().flatMap(pod -> MemberAddress.parse(set.host(pod)).stream()))
        .toList();
  }

  private static CommandException noPods(MongoSet set) {
    return new CommandException(
        "No pod of the replica set %s can be reached yet".formatted(set.setName()),
        "Wait for it (setkeeper status --watch), or scale statefulset/%s up".formatted(set.name()));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }
}
