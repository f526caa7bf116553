package io.setkeeper.authoring.checklist;

import io.setkeeper.authoring.create.AdmissionPolicy;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.sharding.PartNames;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.backup.LastRehearsal;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * What a Kubernetes cluster offers to the sets of one namespace. Whatever the caller can't read is
 * empty, and so unknown.
 *
 * @param allPods the pods of all namespaces; also empty in a very large cluster
 * @param objects the namespace's objects that the checklist asks for, by their kind
 * @param authorities for each deployment, whether the Secret with its own CA exists
 * @param time when it was read
 */
public record ClusterSurvey(
    Optional<Nodes> nodes,
    Optional<List<JsonNode>> allPods,
    Optional<StorageClasses> classes,
    PrometheusOperator prometheus,
    AdmissionPolicy.State policy,
    Map<String, List<JsonNode>> objects,
    Map<String, Boolean> authorities,
    Instant time) {

  /** With more nodes, the list of all pods takes too much time and memory. */
  private static final int MOST_NODES = 100;

  private static final List<Kind> KINDS =
      List.of(Kind.STATEFUL_SET, Kind.POD, Kind.POD_DISRUPTION_BUDGET, Kind.NETWORK_POLICY);

  /** Reads it for a new set. */
  public static ClusterSurvey read(KubeContext context, String namespace, Instant now) {
    try (Kube kube = context.open()) {
      return read(kube, namespace, List.of(), !kube.deniesNewStorageClass(), now);
    }
  }

  /** Reads it for the replica sets and sharded clusters of these names. */
  static ClusterSurvey read(Kube kube, String namespace, List<String> deployments, Instant now) {
    return read(kube, namespace, deployments, true, now);
  }

  private static Optional<? extends JsonNode> rehearsal(Kube kube, String namespace, String name) {
    return kube.find(LastRehearsal.lease(namespace, name))
        .filter(it ->
            LastRehearsal.isAbout(it, kube, name)
                || LastRehearsal.isAbout(it, kube, new PartNames(name).config()));
  }

  private static ClusterSurvey read(
      Kube kube, String namespace, List<String> deployments, boolean mayAddClass, Instant now) {
    Optional<List<JsonNode>> nodes = tried(() -> kube.list(Kind.NODE, ""));
    Map<String, List<JsonNode>> objects = new HashMap<>();
    for (Kind kind : KINDS) {
      tried(() -> kube.list(kind, namespace)).ifPresent(it -> objects.put(kind.kind(), it));
    }
    list(kube, PrometheusOperator.API + "/namespaces/" + namespace + "/podmonitors")
        .ifPresent(it -> objects.put("PodMonitor", it));
    tried(() ->
            deployments.stream()
                .<JsonNode>flatMap(it -> rehearsal(kube, namespace, it).stream())
                .toList())
        .ifPresent(it -> objects.put(Kind.LEASE.kind(), it));
    Map<String, Boolean> authorities = new HashMap<>();
    for (String name : deployments) {
      tried(() -> kube.find(Ref.to(Kind.SECRET, namespace, name + "-ca")))
          .ifPresent(it -> authorities.put(name, it.isPresent()));
    }
    return new ClusterSurvey(
        nodes.filter(it -> !it.isEmpty()).map(Nodes::new),
        nodes
            .filter(it -> !it.isEmpty() && it.size() <= MOST_NODES)
            .flatMap(_ -> tried(() -> kube.list(Kind.POD, ""))),
        tried(() -> kube.list(Kind.STORAGE_CLASS, ""))
            .map(classes ->
                new StorageClasses(
                    classes,
                    list(kube, "/apis/storage.k8s.io/v1/csidrivers")
                        .map(all -> all.stream().map(Json::name).toList()),
                    mayAddClass)),
        PrometheusOperator.read(kube),
        AdmissionPolicy.state(kube),
        objects,
        authorities,
        now);
  }

  /** The objects of a kind that the cluster may not serve. */
  static Optional<List<JsonNode>> list(Kube kube, String path) {
    return tried(() ->
        kube.findAt(path)
            .map(it -> List.<JsonNode>copyOf(Fields.objects(it, "items")))
            .orElse(List.of()));
  }

  static <T> Optional<T> tried(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (ApiException unreadable) {
      return Optional.empty();
    }
  }
}
