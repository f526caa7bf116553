package io.setkeeper.keeper.hook;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * What a revision of a Helm release has in its StatefulSet.
 *
 * @param release the name of the Helm release
 * @param image mongod's image
 * @param storageClass empty for the cluster's default
 * @param issuer the name of cert-manager's issuer; empty without one
 * @param role the role in a sharded cluster; empty for a plain replica set
 * @param drains whether it orders the drain of a shard
 * @param declared see {@link #declaredIn}
 * @param repository the Secrets of the first backup repository, separated by commas; empty without
 *     one
 */
record Revision(
    String release,
    int replicas,
    String image,
    TlsMode tlsMode,
    AuthMode auth,
    String size,
    String storageClass,
    String issuer,
    String role,
    boolean drains,
    Set<String> declared,
    String repository) {
  /** Reads the JSON that the chart's hooks.yaml writes. */
  static Revision parse(String json) {
    JsonNode fields = Json.parse(json);
    return new Revision(
        Json.text(fields, "release"),
        Fields.number(fields, 0, "replicas"),
        Json.text(fields, "image"),
        TlsMode.parse(Json.text(fields, "tlsMode")).orElse(TlsMode.DISABLED),
        auth(fields),
        Json.text(fields, "size"),
        Json.text(fields, "storageClass"),
        Json.text(fields, "issuer", "name"),
        Json.text(fields, "role"),
        fields.has(Annotations.DRAIN),
        declaredIn(fields),
        Json.text(fields, "repository"));
  }

  /** Reads the same for a sharded cluster, by the names of its StatefulSets. */
  static Map<String, Revision> parseParts(String json) {
    Map<String, Revision> parts = new TreeMap<>();
    Json.parse(json).forEachEntry((name, fields) -> parts.put(name, parse(fields.toString())));
    return parts;
  }

  boolean is(ClusterRole wanted) {
    return wanted.name().equalsIgnoreCase(role);
  }

  private static AuthMode auth(JsonNode fields) {
    if (!Fields.flag(fields, "login")) {
      return AuthMode.OFF;
    }
    return Fields.flag(fields, "transition") ? AuthMode.TRANSITION : AuthMode.REQUIRED;
  }

  /**
   * What clients rely on, in a revision or in the chart's applied values. Each has its name for a
   * message.
   */
  static Set<String> declaredIn(JsonNode fields) {
    Set<String> declared = new TreeSet<>();
    new UserAnnotations(Map.of(Annotations.USERS, Json.text(fields, Annotations.USERS)))
        .connections()
        .forEach(it -> declared.add("the Secret " + it));
    if (!List.of("", ExternalAccess.NONE).contains(Json.text(fields, Annotations.EXTERNAL))) {
      declared.add("the Services for external clients");
    }
    if (!List.of("", ExternalAccess.NONE).contains(Json.text(fields, Annotations.MEMBER_NAMES))) {
      declared.add("the Services for the members' routable names");
    }
    return declared;
  }
}
