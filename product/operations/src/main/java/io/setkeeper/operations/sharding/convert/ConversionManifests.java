package io.setkeeper.operations.sharding.convert;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.plan.OperationMarks;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.live.ServerFields;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.sharding.PartFile;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.operations.sharding.ConversionReason;
import io.setkeeper.remote.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects that a conversion creates and changes. The cluster has the name of the set's
 * StatefulSet. Pure.
 *
 * @param set the StatefulSet, with or without its role
 * @param policies the NetworkPolicies of the namespace
 */
record ConversionManifests(
    ObjectNode set, PodTemplate template, int routers, List<JsonNode> policies) {
  /** The hold of the config servers: the command that continues. */
  static String hold(String statefulSet) {
    return OperationMarks.CONVERSION_HOLD + statefulSet;
  }

  /** The annotations that move to the config servers. */
  UserAnnotations users() {
    return UserAnnotations.of(Fields.strings(set, "metadata", "annotations"));
  }

  /**
   * The objects to create, with the routers' StatefulSet last. The config servers declare no users
   * yet, and the connection Secrets exist.
   */
  List<ObjectNode> objects() {
    List<ObjectNode> all =
        parts().stream()
            .flatMap(it -> it.objects().stream())
            .filter(it -> !Meta.kind(it).equals("Secret"))
            .toList();
    ObjectNode config =
        all.stream().filter(it -> Meta.kind(it).equals("StatefulSet")).findFirst().orElseThrow();
    Json.with(config, "metadata", "annotations")
        .remove(users().texts().keySet())
        .put(Annotations.CLUSTER_HOLD, hold(Json.name(set)));
    return all;
  }

  /** The files of the new objects, as they are at the end. */
  List<PartFile> parts() {
    String name = Json.name(set);
    try {
      ClusterParts parts = new ClusterParts(Json.namespace(set), name, set, template.configMaps());
      ObjectNode config = parts.configServersWithUsers(new StatefulSetObject(set).replicas());
      return List.of(PartFile.of(config), withPolicies(parts.routers(config, routers)));
    } catch (UnusableManifest e) {
      throw new CommandException(e.what(), e.remedy());
    }
  }

  private PartFile withPolicies(ObjectNode statefulSet) {
    PartFile usual = PartFile.of(statefulSet);
    Stream<String> own =
        new ClusterPolicies(set, template.member().orElseThrow(), policies)
            .of(statefulSet).stream()
                .map(it ->
                    "---\n# Derived from the NetworkPolicies of the converted set.\n"
                        + Yaml.block(it)
                        + "\n");
    Stream<String> others =
        ParsedFile.of(usual.name(), usual.text()).objects().stream()
            .filter(it -> !it.kind().equals("NetworkPolicy"))
            .map(it -> it.text().startsWith("---") ? it.text() : "---\n" + it.text());
    return new PartFile(usual.name(), Stream.concat(own, others).collect(Collectors.joining()));
  }

  /**
   * The file of the set's StatefulSet, without the marks that a later apply must not bring back.
   */
  PartFile shard() {
    ObjectNode kept = (ObjectNode) ServerFields.without(set).deepCopy();
    Json.with(kept, "metadata", "annotations")
        .remove(users().texts().keySet())
        .remove(List.of(Annotations.CONVERSION, Annotations.DIRECT_CLIENTS));
    return new PartFile(
        Json.name(set) + ".yaml",
        "# The first shard. It replaces the StatefulSet in your previous manifests.\n"
            + Yaml.block(kept)
            + "\n");
  }

  /** The options that mongod gets. The role would change its default port. */
  List<List<String>> options() {
    MongodSpec mongod = template.member().orElseThrow();
    List<String> role = List.of("--shardsvr");
    return mongod.has("--port")
        ? List.of(role)
        : List.of(role, List.of("--port", Integer.toString(mongod.port())));
  }

  /**
   * The patch that makes the StatefulSet a shard's. A cluster has one FCV, so the set's order for
   * it ends.
   */
  ObjectNode rolePatch() {
    PodEditor editor = PodEditor.ofCopy(template);
    if (!editor.replaceOptions(_ -> false, options(), Set.of("--replSet"))) {
      throw new BlockedException(ConversionReason.HIDDEN_OPTIONS.with());
    }
    ObjectNode patch =
        AnnotationPatch.set(Annotations.DIRECT_CLIENTS, "true")
            .and(AnnotationPatch.remove(Annotations.COMPATIBILITY))
            .against(set);
    Json.with(patch, "metadata", "labels").put(Labels.CLUSTER, Json.name(set));
    PodEditor.of(patch).labels().put(Labels.CLUSTER, Json.name(set));
    PodEditor.of(patch).template().setAll(editor.patch());
    return patch;
  }

  /**
   * The NetworkPolicies of a converted set's cluster. Pure.
   *
   * <p>The routers admit exactly those who could reach the set. A stricter policy would cut clients
   * off, and a wider one would open a set without authentication. Where the set's traffic is
   * limited, the cluster's pods may also reach each other.
   *
   * @param set the StatefulSet, whose name is the cluster's
   * @param existing the policies of the namespace
   */
  private record ClusterPolicies(JsonNode set, MongodSpec mongod, List<JsonNode> existing) {
    private static final String INGRESS = "Ingress";
    private static final String EGRESS = "Egress";

    /** The policies, given the StatefulSet of the routers. None if no policy covers the set. */
    List<ObjectNode> of(JsonNode routers) {
      List<ObjectNode> policies = new ArrayList<>();
      ObjectNode pods = Json.object();
      pods.putObject("matchLabels").put(Labels.CLUSTER, Json.name(set));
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
}
