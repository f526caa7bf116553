package io.setkeeper.engine.certificate;

import io.setkeeper.engine.OperationTarget;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.sharding.PartNames;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The names of a set, for its certificate and for the objects that hold it.
 *
 * @param service the governing Service
 * @param domain the cluster's domain
 * @param outside further host names, without ports. They may be wildcards
 */
public record SetNames(
    String namespace, String statefulSet, String service, String domain, List<String> outside) {
  /**
   * A cluster's certificate covers so many shards more than it has, so that growing needs no new
   * one.
   */
  public static final int SPARE_SHARDS = 16;

  public SetNames {
    outside = List.copyOf(outside);
  }

  /**
   * The names of a sharded cluster, which has one certificate. The cluster's name takes the place
   * of the StatefulSet's, and the routers' Service that of the governing one.
   *
   * @param shards the Services of its shards
   */
  public static SetNames ofCluster(
      String namespace, String cluster, String domain, List<String> shards) {
    PartNames parts = new PartNames(cluster);
    int next = parts.nextShard(shards);
    List<String> members =
        Stream.of(
                Stream.of(parts.config()),
                shards.stream(),
                IntStream.range(next, next + SPARE_SHARDS).mapToObj(parts::shard))
            .flatMap(it -> it)
            .map(service -> wildcard(service, namespace, domain))
            .toList();
    return new SetNames(namespace, cluster, parts.router(), domain, members);
  }

  /** The same for a running cluster, whatever its parts are called. */
  public static SetNames ofCluster(ShardedCluster cluster) {
    String domain = cluster.parts().getFirst().set().domain();
    return ofCluster(
            cluster.namespace(),
            cluster.name(),
            domain,
            cluster.shards().stream().map(MongoSet::service).toList())
        .with(
            cluster.parts().stream()
                .map(it -> wildcard(it.set().service(), cluster.namespace(), domain))
                .toList())
        .with(externalNames(cluster.parts().stream().map(ShardedCluster.Part::statefulSet)));
  }

  /** The names that the external access to these StatefulSets needs. */
  public static List<String> externalNames(Stream<? extends JsonNode> statefulSets) {
    return statefulSets
        .flatMap(it -> new ExternalServices(new StatefulSetObject(it)).certificateNames().stream())
        .toList();
  }

  /** The name that covers all pods of a governing Service. */
  public static String wildcard(String service, String namespace, String domain) {
    return "*.%s.%s.svc.%s".formatted(service, namespace, domain);
  }

  /** The same with further host names. */
  public SetNames with(List<String> hosts) {
    return new SetNames(
        namespace,
        statefulSet,
        service,
        domain,
        Stream.concat(outside.stream(), hosts.stream()).toList());
  }

  /**
   * Reads the names of a running set, or of its sharded cluster, with those that its access from
   * outside needs.
   */
  public static SetNames of(OperationTarget target) {
    MongoSet set = target.set();
    StatefulSetObject object =
        new StatefulSetObject(target.kube().find(set.ref()).orElseThrow(set::gone));
    return object
        .cluster()
        .flatMap(_ -> ShardedCluster.of(target.kube(), set))
        .map(SetNames::ofCluster)
        .orElseGet(
            () -> new SetNames(set.namespace(), set.name(), set.service(), set.domain(), List.of()))
        .with(new ExternalServices(object).certificateNames());
  }

  /** The Secret that the members mount. */
  public String secret() {
    return statefulSet + "-tls";
  }

  /** The Secret with the CA's key, which no pod mounts. */
  public String caSecret() {
    return statefulSet + "-ca";
  }

  /** The hosts in the certificate. Wildcards cover the members, so the set can be scaled. */
  public List<String> hosts() {
    // OpenSSL ignores a wildcard with fewer than two labels after it.
    Stream<String> members = forms("*." + service).limit(3);
    return Stream.of(
            members,
            forms(service),
            forms(statefulSet + "-primary"),
            Stream.of("localhost"),
            outside.stream())
        .flatMap(hosts -> hosts)
        .distinct()
        .toList();
  }

  /** A name in the cluster's DNS, and the shorter forms that a pod can resolve. */
  private Stream<String> forms(String name) {
    String qualified = name + "." + namespace;
    return Stream.of(qualified + ".svc." + domain, qualified + ".svc", qualified, name);
  }

  /** A new object in the set's namespace. */
  ObjectNode object(String apiVersion, String kind, String name) {
    ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
    object.putObject("metadata").put("name", name).put("namespace", namespace);
    return object;
  }
}
