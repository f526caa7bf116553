package io.setkeeper.restore.inplace;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.AuxiliaryPod;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.common.RestoreResources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The StatefulSet whose pods fill a new volume for each member of one replica set. Pure.
 *
 * <p>Its pods have the members' ServiceAccount, Secrets and scheduling, so they can read the
 * repository, and their volumes are where members can run. They run neither mongod nor a sidecar,
 * and no Service, PodDisruptionBudget or sidecar selects them.
 *
 * @param members the replica set's StatefulSet, with the sizes that the new volumes need
 */
record StagingSet(MongoSet set, JsonNode members, InPlaceState state) {

  /** A StatefulSet's name and a hash must fit into a label. */
  private static final int LONGEST_NAME = 52;

  static String name(MongoSet set, InPlaceState state) {
    String suffix = "-restore-" + state.id();
    int room = LONGEST_NAME - suffix.length();
    return (set.name().length() <= room
            ? set.name()
            : set.name().substring(0, room - 8) + hash(set.name()))
        + suffix;
  }

  /** Whether a staging pod, with its other name, may fill a directory that no member reads. */
  static boolean hasVariableDirectory(JsonNode members) {
    PodTemplate pod = PodTemplate.of(members);
    List<String> pvcs =
        new StatefulSetObject(members).claimTemplates().stream().map(Json::name).toList();
    List<String> filled = pod.backup().stream().flatMap(Container::mountPaths).toList();
    return pod.containers().stream()
        .flatMap(it -> it.mounts().stream())
        .filter(it -> pvcs.contains(Json.text(it, "name")))
        .anyMatch(it -> it.has("subPathExpr") && filled.contains(Json.text(it, "mountPath")));
  }

  /** The claim templates without the data directory or its journal. No restore fills them. */
  static List<String> otherClaimTemplates(JsonNode members, MongodSpec mongod) {
    Path directory = Path.of(mongod.dataDirectory());
    List<String> data =
        Stream.of(directory, directory.resolve("journal"))
            .flatMap(it -> volumeAt(it, mongod.container()).stream())
            .toList();
    return new StatefulSetObject(members)
        .claimTemplates().stream().map(Json::name).filter(it -> !data.contains(it)).toList();
  }

  private static Optional<String> volumeAt(Path path, Container container) {
    return container.mounts().stream()
        .filter(it -> path.startsWith(Json.text(it, "mountPath")))
        .max(Comparator.comparingInt(it -> Json.text(it, "mountPath").length()))
        .map(it -> Json.text(it, "name"));
  }

  static List<String> pods(MongoSet set, InPlaceState state) {
    return IntStream.range(0, state.replicas(set.name()))
        .mapToObj(i -> name(set, state) + "-" + (set.firstOrdinal() + i))
        .toList();
  }

  /** The member whose volume a staging pod fills. */
  static String member(MongoSet set, String pod) {
    return set.name() + pod.substring(pod.lastIndexOf('-'));
  }

  /**
   * The StatefulSet.
   *
   * @param restore the init container that fills a volume; empty to leave the volumes empty
   */
  ObjectNode statefulSet(Optional<ObjectNode> restore) {
    ObjectNode staging = unsized(restore);
    PodTemplate.of(members).containers().stream()
        .filter(it -> it.name().equals(set.container()))
        .forEach(it -> RestoreResources.raise(PodEditor.of(staging), it));
    return staging;
  }

  /** The same with the resources of the container for backups, instead of mongod's. */
  ObjectNode unsized(Optional<ObjectNode> restore) {
    ObjectNode staging = object(Kind.STATEFUL_SET, name(set, state));
    ObjectNode spec = members.path("spec").deepCopy().asObject();
    spec.remove(List.of("persistentVolumeClaimRetentionPolicy", "minReadySeconds"));
    spec.put("replicas", state.replicas(set.name()))
        .put("podManagementPolicy", "Parallel")
        .put("serviceName", name(set, state));
    spec.set("selector", selector());
    spec.putObject("updateStrategy").put("type", "OnDelete");
    staging.set("spec", spec);
    for (ObjectNode template : new StatefulSetObject(staging).claimTemplates()) {
      Json.with(template, "spec").remove(List.of("dataSource", "dataSourceRef"));
      // Argo CD would prune PVCs with this label.
      Json.with(template, "metadata", "labels").remove(WellKnownKeys.APP_INSTANCE);
    }
    PodEditor editor = PodEditor.of(staging);
    new AuxiliaryPod(editor).runOnce(restore).protect(members, 2);
    replaceLabels(editor);
    editor.annotations().remove("prometheus.io/scrape");
    return staging;
  }

  /**
   * Renames the members' labels, also in the rules that spread the members. So the staging pods
   * avoid each other as members do, but may share a node with a member.
   */
  private void replaceLabels(PodEditor editor) {
    Map<String, String> original = new StatefulSetObject(members).podLabels();
    ObjectNode labels = editor.labels().removeAll();
    original.forEach((key, value) -> labels.put(renamed(key), value));
    Fields.strings(selector(), "matchLabels").forEach(labels::put);
    List<JsonNode> rules =
        new ArrayList<>(
            Json.at(editor.spec(), "affinity", "podAntiAffinity").findParents("labelSelector"));
    rules.addAll(Fields.objects(editor.spec(), "topologySpreadConstraints"));
    for (JsonNode rule : rules) {
      if (rule.path("labelSelector") instanceof ObjectNode selector
          && PodSelector.matches(selector, original)) {
        Map<String, String> wanted = Fields.strings(selector, "matchLabels");
        ObjectNode matchLabels =
            selector.putObject("matchLabels").put(InPlaceState.LABEL, state.id());
        wanted.forEach((key, value) -> matchLabels.put(renamed(key), value));
        Fields.objects(selector, "matchExpressions")
            .forEach(it -> it.put("key", renamed(Json.text(it, "key"))));
      }
    }
  }

  private static String renamed(String label) {
    return SnapshotObjects.isCloudIdentity(label) || label.contains("istio.io/")
        ? label
        : Labels.STAGING_PREFIX + hash(label);
  }

  /** A copy of a NetworkPolicy's egress rules, if only that lets the members reach a repository. */
  Optional<ObjectNode> egressPolicy(JsonNode policy) {
    if (!Fields.texts(policy, "spec", "policyTypes").contains("Egress")
        || !PodSelector.policyAppliesTo(policy, new StatefulSetObject(members).podLabels())
        || PodSelector.policyAppliesTo(policy, Map.of())) {
      return Optional.empty();
    }
    ObjectNode spec = policy.path("spec").deepCopy().asObject().retain("egress");
    spec.set("podSelector", selector()).putArray("policyTypes").add("Egress");
    return Optional.of(
        object(Kind.NETWORK_POLICY, name(set, state) + "-" + Json.name(policy)).set("spec", spec));
  }

  private ObjectNode selector() {
    return Json.object()
        .set(
            "matchLabels",
            Json.object()
                .put(InPlaceState.LABEL, state.id())
                .put(Labels.STAGING, name(set, state)));
  }

  private ObjectNode object(Kind kind, String name) {
    ObjectNode object = Meta.create(kind.apiVersion(), kind.kind(), set.namespace(), name);
    Json.with(object, "metadata", "labels").put(InPlaceState.LABEL, state.id());
    return object;
  }

  private static String hash(String text) {
    return "%08x".formatted(text.hashCode());
  }
}
