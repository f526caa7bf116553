package io.setkeeper.operations.sharding.convert;

import io.setkeeper.core.sharding.ClusterAnnotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.Mongod;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The NetworkPolicies of a converted set's cluster. Pure.
 *
 * <p>The routers admit exactly those who could reach the set. A stricter policy would cut clients
 * off, and a wider one would open a set without a login. Where the set's traffic is limited, the
 * cluster's pods may also reach each other.
 *
 * @param set the StatefulSet, whose name is the cluster's
 * @param existing the policies of the namespace
 */
record ClusterPolicies(JsonNode set, Mongod mongod, List<JsonNode> existing) {
  private static final String INGRESS = "Ingress";
  private static final String EGRESS = "Egress";

  /** The policies, given the StatefulSet of the routers. None if no policy covers the set. */
  List<ObjectNode> of(JsonNode routers) {
    List<ObjectNode> policies = new ArrayList<>();
    ObjectNode pods = Json.object();
    pods.putObject("matchLabels").put(ClusterAnnotations.LABEL, Json.name(set));
    ObjectNode among = policy(ownName(), pods);
    if (!limiting(INGRESS).isEmpty()) {
      ObjectNode clients = policy(Json.name(routers), Json.at(routers, "spec", "selector"));
      limit(clients, INGRESS).addAll(rules(INGRESS));
      policies.add(clients);
      limit(among, INGRESS).addObject().putArray("from").addObject().set("podSelector", pods);
    }
    if (!limiting(EGRESS).isEmpty()) {
      limit(among, EGRESS)
          .addAll(rules(EGRESS))
          .addObject()
          .putArray("to")
          .addObject()
          .set("podSelector", pods);
    }
    if (Json.has(among, "spec", "policyTypes")) {
      policies.add(among);
    }
    return policies;
  }

  private String ownName() {
    return Json.name(set) + "-cluster";
  }

  private ObjectNode policy(String name, JsonNode selector) {
    Kind kind = Kind.NETWORK_POLICY;
    ObjectNode policy = Meta.create(kind.apiVersion(), kind.kind(), Json.namespace(set), name);
    policy.putObject("spec").set("podSelector", selector);
    return policy;
  }

  private static ArrayNode limit(ObjectNode policy, String type) {
    ObjectNode spec = Json.with(policy, "spec");
    Json.list(spec, "policyTypes").add(type);
    return spec.putArray(type.toLowerCase(Locale.ROOT));
  }

  /** The specs that limit the set's pods. The API server has filled in their types. */
  private List<JsonNode> limiting(String type) {
    Map<String, String> labels = new StatefulSetObject(set).podLabels();
    return existing.stream()
        .filter(it -> !Json.name(it).equals(ownName()))
        .filter(it -> PodSelector.policyAppliesTo(it, labels))
        .map(it -> it.path("spec"))
        .filter(it -> Fields.texts(it, "policyTypes").contains(type))
        .toList();
  }

  /** A router's port has another name than mongod's, so the rules get its number. */
  private List<ObjectNode> rules(String type) {
    List<String> names =
        Fields.objects(mongod.container().tree(), "ports").stream()
            .filter(it -> Fields.number(it, 0, "containerPort") == mongod.port())
            .flatMap(it -> Fields.optional(it, "name").stream())
            .toList();
    List<ObjectNode> rules =
        limiting(type).stream()
            .flatMap(it -> Fields.objects(it, type.toLowerCase(Locale.ROOT)).stream())
            .map(ObjectNode::deepCopy)
            .toList();
    rules.stream()
        .flatMap(it -> Fields.objects(it, "ports").stream())
        .filter(it -> names.contains(Json.text(it, "port")))
        .forEach(it -> it.put("port", mongod.port()));
    return rules;
  }
}
