package io.setkeeper.remote.cluster;

import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.pod.ExternalIssuer;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The objects around a deployment, for the checks. */
public final class NamespaceObjects {
  private static final List<Kind> KINDS =
      List.of(
          Kind.SERVICE,
          Kind.CONFIG_MAP,
          Kind.STORAGE_CLASS,
          Kind.POD_DISRUPTION_BUDGET,
          Kind.NETWORK_POLICY);

  private NamespaceObjects() {}

  /**
   * Reads the StatefulSets and the objects of their namespace that the checks look at. Of the
   * ConfigMaps and StorageClasses, these are the ones that the StatefulSets name, and the default
   * class. A kind that the caller may not list is left out, and then counts as not completely
   * known.
   */
  public static Scope of(MongoDeployment deployment) {
    Kube kube = deployment.kube();
    String namespace = deployment.namespace();
    List<ObjectNode> statefulSets =
        deployment.statefulSets().stream().flatMap(it -> kube.find(it.ref()).stream()).toList();
    List<ObjectNode> objects = new ArrayList<>(statefulSets);
    String named = statefulSets.toString();
    Set<String> complete = new HashSet<>();
    for (Kind type : KINDS) {
      try {
        kube.list(type, namespace).stream()
            .filter(object -> matters(type, object, named))
            .map(object -> described((ObjectNode) object.deepCopy(), type))
            .forEach(objects::add);
        complete.add(type.kind());
      } catch (ApiException mayNotBeListed) {
        // The checks say what is missing in words that allow for this.
      }
    }
    ContainerVariables.Sources readable = SidecarSecrets.readable(kube, namespace);
    statefulSets.stream()
        .flatMap(it -> ExternalIssuer.unprotectedSecret(PodTemplate.of(it)).stream())
        .distinct()
        .flatMap(name -> readable.find(Kind.SECRET, name).stream())
        .filter(it -> ExternalIssuer.ofSecret(it).isPresent())
        .forEach(
            it -> objects.add(described(it.deepCopy().asObject().retain("metadata"), Kind.SECRET)));
    return new Scope(
        new Bundle(List.of(ParsedFile.ofLive("namespace " + namespace, objects)), namespace),
        complete,
        Optional.empty());
  }

  private static boolean matters(Kind type, JsonNode object, String statefulSet) {
    return !List.of(Kind.CONFIG_MAP, Kind.STORAGE_CLASS).contains(type)
        || statefulSet.contains('"' + Json.name(object) + '"')
        || PvcStorageClasses.isDefault(object);
  }

  /** An item of a list has neither kind nor version. */
  private static ObjectNode described(ObjectNode object, Kind type) {
    return object.put("kind", type.kind()).put("apiVersion", type.apiVersion());
  }
}
