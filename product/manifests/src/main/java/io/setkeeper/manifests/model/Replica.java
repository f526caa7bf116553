package io.setkeeper.manifests.model;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The pod and the PVCs of one ordinal of a StatefulSet, as its controller creates them. Pure. */
public record Replica(JsonNode statefulSet, int ordinal) {
  public String podName() {
    return Json.name(statefulSet) + "-" + ordinal;
  }

  /** The pod, from the template of a revision. */
  public ObjectNode pod(JsonNode template, String revision) {
    ObjectNode pod = Meta.create("v1", "Pod", Json.namespace(statefulSet), podName());
    ObjectNode metadata = Json.with(pod, "metadata");
    metadata.put("generateName", Json.name(statefulSet) + "-");
    for (String field : List.of("labels", "annotations", "finalizers")) {
      JsonNode value = Json.at(template, "metadata", field);
      if (!value.isMissingNode()) {
        metadata.set(field, value.deepCopy());
      }
    }
    Json.with(metadata, "labels")
        .put(WellKnownKeys.POD_INDEX, Integer.toString(ordinal))
        .put(PodObject.REVISION, revision)
        .put(WellKnownKeys.POD_NAME, podName());
    metadata.putArray("ownerReferences").add(Meta.reference(statefulSet, true));
    pod.set("spec", spec(template));
    return pod;
  }

  private ObjectNode spec(JsonNode template) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    ObjectNode spec =
        template.path("spec") instanceof ObjectNode given ? given.deepCopy() : Json.object();
    spec.put("hostname", podName()).put("subdomain", set.service());
    List<ObjectNode> templates = set.claimTemplates();
    if (templates.isEmpty()) {
      return spec;
    }
    Set<String> names = templates.stream().map(Json::name).collect(Collectors.toSet());
    ArrayNode volumes = Json.array();
    for (ObjectNode pvc : templates) {
      ObjectNode volume = volumes.addObject().put("name", Json.name(pvc));
      Json.with(volume, "persistentVolumeClaim").put("claimName", pvcName(pvc));
    }
    Fields.objects(spec, "volumes").stream()
        .filter(volume -> !names.contains(Json.text(volume, "name")))
        .forEach(volumes::add);
    spec.set("volumes", volumes);
    return spec;
  }

  /** The PVC of a claim template. It gets the labels of the StatefulSet's selector. */
  public ObjectNode pvc(ObjectNode template) {
    ObjectNode pvc = template.deepCopy();
    pvc.put("apiVersion", "v1").put("kind", "PersistentVolumeClaim").remove("status");
    Json.with(pvc, "metadata")
        .put("name", pvcName(template))
        .put("namespace", Json.namespace(statefulSet));
    new StatefulSetObject(statefulSet)
        .selector()
        .forEach(Json.with(pvc, "metadata", "labels")::put);
    return pvc;
  }

  private String pvcName(JsonNode template) {
    return Json.name(template) + "-" + podName();
  }
}
