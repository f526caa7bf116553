package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.kubernetes.exit.MongodTermination;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The replica set that a pod belongs to. */
public sealed interface OwnerResolver {
  /**
   * The set is known.
   *
   * @param setName the name from its mongod's {@code --replSet}; empty if the pod's command line
   *     does not have it
   * @param subdomain the Service under which the pod has its name: the StatefulSet's {@code
   *     serviceName} when the pod was created; empty if it had none
   * @param end the last failure of the pod's mongod
   */
  record Known(
      String statefulSet,
      Optional<String> setName,
      Optional<String> subdomain,
      Optional<MongodTermination> end)
      implements OwnerResolver {
    /** The set of a pod whose mongod has not failed. */
    public Known(String statefulSet, Optional<String> setName, Optional<String> subdomain) {
      this(statefulSet, setName, subdomain, Optional.empty());
    }
  }

  /** The API server refused the request or did not answer. It may answer later. */
  record NotYet(String why) implements OwnerResolver {}

  /**
   * The pod does not belong to a set that the sidecar can manage. The reason includes the remedy.
   */
  record None(String why) implements OwnerResolver {}

  /**
   * Reads a pod from the API server and finds its set.
   *
   * @param podLabels the labels by which the sidecar finds the set's pods. Its own pod must have
   *     them. Otherwise the sidecar would wait forever for pods that it never gets.
   */
  static OwnerResolver of(
      KubernetesClient client, String namespace, String pod, Map<String, String> podLabels) {
    try {
      return new NamespacedApi(client, namespace)
          .get(Kind.POD, pod)
          .map(object -> of(new PodObject(object), pod, podLabels))
          .orElseGet(() ->
              new None(
                  "there is no pod %s in namespace %s: HOSTNAME must be the pod's own name, as"
                          .formatted(pod, namespace)
                      + " Kubernetes sets it (without hostNetwork)"));
    } catch (ApiException e) {
      return new NotYet(e.getMessage());
    }
  }

  private static OwnerResolver of(PodObject object, String pod, Map<String, String> podLabels) {
    Optional<String> owner = object.statefulSet();
    if (owner.isEmpty()) {
      return new None(
          "pod %s has no StatefulSet: the sidecar must be a container of a StatefulSet's pods"
              .formatted(pod));
    }
    Map<String, String> labels = Meta.labels(object.tree());
    if (!Fields.matches(podLabels, labels)) {
      return new None(
          "MONGO_SIDECAR_POD_LABELS selects pods with %s, but pod %s has %s: set it to labels that the pods of StatefulSet %s have"
              .formatted(text(podLabels), pod, text(labels), owner.get()));
    }
    List<String> sidecars = Containers.sidecars(object);
    if (sidecars.size() > 1) {
      return new None(
          "pod %s has more than one sidecar that manages the set, and they would undo each other's changes: containers %s; remove all but one of them from StatefulSet %s"
              .formatted(pod, String.join(" and ", sidecars), owner.get()));
    }
    return new Known(
        owner.get(),
        Containers.setName(object),
        Fields.optional(object.tree(), "spec", "subdomain"),
        MongodTermination.of(object.tree()));
  }

  private static String text(Map<String, String> labels) {
    return labels.isEmpty() ? "no labels" : SidecarContract.text(new TreeMap<>(labels));
  }
}
