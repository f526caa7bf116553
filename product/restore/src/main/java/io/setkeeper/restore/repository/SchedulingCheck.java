package io.setkeeper.restore.repository;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.setkeeper.authoring.create.PlatformCheck;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.pod.SpreadRules;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The check that a cluster has what a StatefulSet of another cluster names. Kubernetes would accept
 * the StatefulSet all the same, and its pods would wait for ever. What the user may not list is not
 * checked.
 */
record SchedulingCheck(Kube kube) {
  /**
   * Checks the cluster.
   *
   * @return warnings if no node fits, or no class is the default. Both can still be added
   * @throws CommandException if it lacks a class
   */
  List<String> check(JsonNode statefulSet) {
    kube.listIfAllowed(Kind.STORAGE_CLASS, "")
        .ifPresent(classes -> checkClasses(statefulSet, classes));
    checkExists(statefulSet, "priorityClassName", "/apis/scheduling.k8s.io/v1/priorityclasses/");
    checkExists(statefulSet, "runtimeClassName", "/apis/node.k8s.io/v1/runtimeclasses/");
    return Stream.of(
            new PlatformCheck(kube)
                .missingDefaultClass(statefulSet)
                .map(
                    "Warning: %s. Press Ctrl-C, and restore with --storage-class CLASS"::formatted),
            kube.listIfAllowed(Kind.NODE, "").flatMap(nodes -> checkNodes(statefulSet, nodes)))
        .flatMap(Optional::stream)
        .toList();
  }

  private void checkExists(JsonNode statefulSet, String field, String collection) {
    Fields.optional(PodTemplate.of(statefulSet).spec(), field)
        .filter(name -> isMissing(collection + URLEncoder.encode(name, StandardCharsets.UTF_8)))
        .ifPresent(name -> {
          throw new CommandException(
              "This cluster lacks the class of the pods' %s: %s".formatted(field, name),
              "Create it, or restore without it: --any-node");
        });
  }

  private boolean isMissing(String path) {
    try {
      return kube.client().raw(path) == null;
    } catch (KubernetesClientException e) {
      return e.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
    }
  }

  static void checkClasses(JsonNode statefulSet, List<? extends JsonNode> classes) {
    List<String> names = classes.stream().map(Json::name).toList();
    for (ObjectNode pvc : PvcStorageClasses.templates(statefulSet)) {
      Optional<String> lacking =
          PvcStorageClasses.of(pvc).filter(name -> !name.isEmpty() && !names.contains(name));
      if (lacking.isPresent()) {
        throw new CommandException(
            "This cluster has no StorageClass '%s' for the restored volumes"
                .formatted(lacking.get()),
            names.isEmpty()
                ? "Create it"
                : "Specify one of %s: --storage-class CLASS".formatted(String.join(", ", names)));
      }
    }
  }

  static Optional<String> checkNodes(JsonNode statefulSet, List<? extends JsonNode> nodes) {
    Map<String, String> wanted = Fields.strings(PodTemplate.of(statefulSet).spec(), "nodeSelector");
    if (!wanted.isEmpty()
        && nodes.stream().noneMatch(node -> Fields.matches(wanted, Meta.labels(node)))) {
      return Optional.of(
          ("Warning: no node has the labels that the pods select: %s. Unless an autoscaler adds such"
                  + " nodes, label some, or press Ctrl-C and restore with --any-node")
              .formatted(SidecarContract.text(wanted)));
    }
    return new SpreadRules(statefulSet)
        .shortage(nodes)
        .map(
            "Warning: %s. Unless an autoscaler adds such nodes, add some, or press Ctrl-C and restore with --any-node"
                ::formatted);
  }
}
