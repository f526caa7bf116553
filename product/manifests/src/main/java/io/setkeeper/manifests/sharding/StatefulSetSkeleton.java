package io.setkeeper.manifests.sharding;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.SpreadRules;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A StatefulSet with a copy of the model's pod, under another name and other labels.
 *
 * <p>No Service, budget or sidecar of the model may select the new pods, and Helm or Argo CD must
 * not take the object for theirs. So only labels with the prefix of another tool stay, such as a
 * mesh's.
 */
record StatefulSetSkeleton(ClusterParts parts, String name) {

  /** For all parts beside a converted set that selects every pod with the usual value. */
  private static final String OTHER_APPLICATION = "mongodb-sharded";

  private static final Pattern OF_THE_MODEL =
      Pattern.compile(
          "[^/]*|([^/]*\\.)?(app\\.kubernetes\\.io|setkeeper\\.io|helm\\.sh|argoproj\\.io|fluxcd\\.io)/.*");

  ObjectNode of(int replicas) {
    ObjectNode part = Meta.create("apps/v1", "StatefulSet", parts.namespace(), name);
    Json.with(part, "metadata", "labels").put(Labels.CLUSTER, parts.cluster());
    ObjectNode spec = part.putObject("spec").put("serviceName", name).put("replicas", replicas);
    spec.set("selector", selector());
    PodEditor editor = PodEditor.of(part);
    editor.labels().setAll(labels());
    JsonNode model = new StatefulSetObject(parts.model()).templateTree().deepCopy();
    Json.at(model, "metadata", "annotations")
        .forEachEntry((key, value) -> editor.annotations().set(key, value));
    ObjectNode pod = editor.spec().setAll(model.path("spec").asObject());
    spread(pod);
    new SpreadRules(part).fitInto(new StatefulSetObject(parts.model()).replicas());
    dropOwnAccount(pod);
    return part;
  }

  private ObjectNode selector() {
    Map<String, String> model = new StatefulSetObject(parts.model()).selector();
    boolean isTaken =
        model.equals(Map.of(WellKnownKeys.APP_NAME, "mongodb"))
            || OTHER_APPLICATION.equals(model.get(WellKnownKeys.APP_NAME));
    ObjectNode selector = Json.object();
    selector
        .putObject("matchLabels")
        .put(WellKnownKeys.APP_NAME, isTaken ? OTHER_APPLICATION : "mongodb")
        .put(WellKnownKeys.APP_INSTANCE, name);
    return selector;
  }

  private ObjectNode labels() {
    ObjectNode labels = Json.with(selector(), "matchLabels").put(Labels.CLUSTER, parts.cluster());
    Map<String, String> selecting = new StatefulSetObject(parts.model()).selector();
    modelLabels()
        .forEach((key, value) -> {
          if (!selecting.containsKey(key) && !OF_THE_MODEL.matcher(key).matches()) {
            labels.put(key, value);
          }
        });
    return labels;
  }

  private Map<String, String> modelLabels() {
    return new StatefulSetObject(parts.model()).podLabels();
  }

  /** The rules that keep the model's pods apart now keep the new ones apart. */
  private void spread(ObjectNode pod) {
    Map<String, String> own = Fields.strings(labels());
    for (JsonNode rules :
        List.of(
            Json.at(pod, "affinity", "podAntiAffinity"), pod.path("topologySpreadConstraints"))) {
      for (JsonNode term : rules.findParents("labelSelector")) {
        JsonNode wanted = term.path("labelSelector");
        if (PodSelector.matches(wanted, modelLabels()) && !PodSelector.matches(wanted, own)) {
          ((ObjectNode) term).set("labelSelector", selector());
        }
      }
    }
  }

  /**
   * A ServiceAccount of the user's stays: it may pull the images, or authenticate to the backups'
   * storage.
   */
  private void dropOwnAccount(ObjectNode pod) {
    String account =
        Fields.optional(pod, "serviceAccountName").orElse(Json.text(pod, "serviceAccount"));
    pod.put("serviceAccountName", account).remove("serviceAccount");
    if (List.of("", "default", DeclaredSet.recordName(Json.name(parts.model())))
        .contains(account)) {
      pod.remove("serviceAccountName");
    }
  }
}
