package io.setkeeper.operations.certificate;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.network.ExternalServices;
import io.setkeeper.operations.OperationTarget;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;
import java.util.stream.Stream;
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
  public SetNames {
    outside = List.copyOf(outside);
  }

  /** Reads the names of a running set, with those that its access from outside needs. */
  public static SetNames of(OperationTarget target) {
    MongoSet set = target.set();
    StatefulSetObject object =
        new StatefulSetObject(target.kube().find(set.ref()).orElseThrow(set::gone));
    return new SetNames(
        set.namespace(),
        set.name(),
        set.service(),
        set.domain(),
        new ExternalServices(object).certificateNames());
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
