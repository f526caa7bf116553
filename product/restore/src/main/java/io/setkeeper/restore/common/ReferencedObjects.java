package io.setkeeper.restore.common;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The reader of the objects that a replica set's pods need: what they mount, the names of the
 * members, the sidecars' permissions, and who can connect.
 *
 * @param namespace the replica set's
 */
public record ReferencedObjects(Kube kube, String namespace) {
  /** The labels by which a namespace enforces a Pod Security Standard begin with this. */
  public static final String POD_SECURITY = "pod-security.kubernetes.io/";

  /** The objects, in the order in which they can be created. */
  public List<Manifest> of(ObjectNode original) {

    List<Manifest> found = new ArrayList<>();
    kube.find(Ref.to(Kind.NAMESPACE, "", namespace))
        .filter(it ->
            Meta.labels(it).keySet().stream().anyMatch(label -> label.startsWith(POD_SECURITY)))
        .ifPresent(it -> found.add(manifest(Kind.NAMESPACE, it)));
    for (Kind type : List.of(Kind.SERVICE, Kind.CONFIG_MAP, Kind.SECRET, Kind.SERVICE_ACCOUNT)) {
      all(type).filter(it -> needs(original, it.ref())).forEach(found::add);
    }
    List<Manifest> bindings =
        all(Kind.ROLE_BINDING)
            .filter(it -> binds(it.object(), PodTemplate.of(original).serviceAccount()))
            // CompleteSet grants the permission to create pods, if the set makes backups.
            .filter(it -> !Json.has(it.object(), "metadata", "labels", Labels.SNAPSHOT_OF))
            .toList();
    all(Kind.ROLE)
        .filter(role -> bindings.stream().anyMatch(it -> refersTo(it.object(), role)))
        .forEach(found::add);
    found.addAll(bindings);
    Map<String, String> labels = new StatefulSetObject(original).podLabels();
    all(Kind.NETWORK_POLICY)
        .filter(it -> PodSelector.policyAppliesTo(it.object(), labels))
        .forEach(found::add);
    return found;
  }

  /**
   * Names the Secrets by which the nodes pull the pods' images in the StatefulSet itself. They can
   * be those of the pods' account, and each namespace has its own account {@code default}.
   */
  public void namePullSecrets(ObjectNode original) {
    ObjectNode pod = PodEditor.of(original).spec();
    if (pod.path("imagePullSecrets").isEmpty()) {
      kube.find(Ref.to(Kind.SERVICE_ACCOUNT, namespace, PodTemplate.of(original).serviceAccount()))
          .map(account -> account.path("imagePullSecrets"))
          .filter(secrets -> !secrets.isEmpty())
          .ifPresent(secrets -> pod.set("imagePullSecrets", secrets));
    }
  }

  /** Those of these Secrets that exist. */
  public List<Manifest> secrets(List<String> names) {
    return names.stream()
        .flatMap(name -> kube.find(Ref.to(Kind.SECRET, namespace, name)).stream())
        .map(it -> manifest(Kind.SECRET, it))
        .toList();
  }

  private Stream<Manifest> all(Kind type) {
    return kube.list(type, namespace).stream().map(it -> manifest(type, (ObjectNode) it));
  }

  private Manifest manifest(Kind type, ObjectNode object) {
    return new Manifest("", Ref.to(type, namespace, Json.name(object)), object);
  }

  private static boolean binds(JsonNode binding, String account) {
    return Fields.objects(binding, "subjects").stream()
        .anyMatch(subject ->
            Json.text(subject, "kind").equals("ServiceAccount")
                && Json.text(subject, "name").equals(account));
  }

  private static boolean refersTo(JsonNode binding, Manifest role) {
    return Json.text(binding, "roleRef", "kind").equals("Role")
        && Json.text(binding, "roleRef", "name").equals(role.ref().name());
  }

  /**
   * Whether the pods of a StatefulSet need an object. The sidecar's record is a ConfigMap that they
   * do not refer to. With a copy of it, the restored members would wait for those of the original.
   */
  public static boolean needs(JsonNode original, Ref object) {
    PodTemplate pod = PodTemplate.of(original);
    if (object.type().equals(Kind.CONFIG_MAP) || object.type().equals(Kind.SECRET)) {
      return new PodReferences(pod.spec()).contains(object.type().kind(), object.name());
    }
    if (object.type().equals(Kind.SERVICE_ACCOUNT)) {
      // Each namespace gets the account "default" by itself.
      return pod.serviceAccount().equals(object.name()) && !object.name().equals("default");
    }
    // Any other Service would lead clients to the restored set, or take a port of the nodes.
    return Json.text(original, "spec", "serviceName").equals(object.name());
  }
}
