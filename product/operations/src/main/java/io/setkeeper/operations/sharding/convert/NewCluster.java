package io.setkeeper.operations.sharding.convert;

import io.setkeeper.core.plan.sharding.Conversion;
import io.setkeeper.core.sharding.ClusterAnnotations;
import io.setkeeper.core.state.Annotations;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.progress.ConversionReason;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.live.ServerFields;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.sharding.PartFile;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects that a conversion creates and changes. The cluster has the name of the set's
 * StatefulSet. Pure.
 *
 * @param set the StatefulSet, with or without its role
 * @param policies the NetworkPolicies of the namespace
 */
record NewCluster(ObjectNode set, PodTemplate template, int routers, List<JsonNode> policies) {
  /** The hold of the config servers: the command that continues. */
  static String hold(String statefulSet) {
    return "shard statefulset/" + statefulSet;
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
        .put(ClusterAnnotations.HOLD, hold(Json.name(set)));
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
                .map(
                    it ->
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
        .remove(List.of(Conversion.MARK, ClusterAnnotations.DIRECT_CLIENTS));
    return new PartFile(
        Json.name(set) + ".yaml",
        "# The first shard. It replaces the StatefulSet in your previous manifests.\n"
            + Yaml.block(kept)
            + "\n");
  }

  /** The options that mongod gets. The role would change its default port. */
  List<List<String>> options() {
    Mongod mongod = template.member().orElseThrow();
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
    ObjectNode patch = Kube.patchOf(set);
    Json.with(patch, "metadata", "annotations")
        .put(ClusterAnnotations.DIRECT_CLIENTS, "true")
        .putNull(Annotations.COMPATIBILITY);
    Json.with(patch, "metadata", "labels").put(ClusterAnnotations.LABEL, Json.name(set));
    PodEditor.of(patch).labels().put(ClusterAnnotations.LABEL, Json.name(set));
    PodEditor.of(patch).template().setAll(editor.patch());
    return patch;
  }
}
