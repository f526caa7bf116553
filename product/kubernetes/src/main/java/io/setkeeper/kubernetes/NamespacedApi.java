package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.impl.ListerWatcher;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects of one namespace on the API server, as JSON trees. Every failure is an {@link
 * ApiException} with a message for people. Every list and watch names one object or a {@link
 * Selection}, so no caller holds what belongs to others.
 */
record NamespacedApi(KubernetesClient client, String namespace) {
  /** Reads one object; empty if it does not exist. */
  Optional<ObjectNode> get(Kind kind, String name) throws ApiException {
    return call("get", kind, name, () -> lister().get(kind, name)).orElseThrow();
  }

  /** Reads one object, and the server's time. */
  Lister.Dated getDated(Kind kind, String name) throws ApiException {
    return call("get", kind, name, () -> lister().getDated(kind, name)).orElseThrow();
  }

  /** Lists the selected objects. */
  List<ObjectNode> list(Selection selection) throws ApiException {
    return call("list", selection.kind(), "", () -> lister().list(selection).items()).orElseThrow();
  }

  /** An informer of the selected objects. It has not started yet. */
  @SuppressWarnings("unchecked") // each of the client's operations is the source of its informers
  SharedIndexInformer<GenericKubernetesResource> informer(Selection selection) {
    var labelled =
        (ListerWatcher<GenericKubernetesResource, ?>)
            resources(selection.kind()).withLabels(selection.labels());
    return new SelectionSource(selection, lister(), labelled).informer();
  }

  /** An informer of one object. It has not started yet. */
  SharedIndexInformer<GenericKubernetesResource> informer(Kind kind, String name) {
    return resources(kind).withField("metadata.name", name).runnableInformer(0);
  }

  ObjectNode create(Kind kind, ObjectNode object) throws ApiException {
    return call("create", kind, Json.name(object), () -> resource(kind, object).create())
        .map(this::tree)
        .orElse(object);
  }

  /** Replaces an object. Fails with 409 if the object no longer has the given resourceVersion. */
  ObjectNode replace(Kind kind, ObjectNode object) throws ApiException {
    return call("update", kind, Json.name(object), () -> resource(kind, object).update())
        .map(this::tree)
        .orElse(object);
  }

  /** Applies a JSON merge patch to an object. */
  void merge(Kind kind, String name, Map<String, ?> patch) throws ApiException {
    String json = client.getKubernetesSerialization().asJson(patch);
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    call("patch", kind, name, () -> resources(kind).withName(name).patch(merge, json));
  }

  /** Converts one of the client's untyped objects. */
  ObjectNode tree(GenericKubernetesResource object) {
    return client.getKubernetesSerialization().convertValue(object, ObjectNode.class);
  }

  private Resource<GenericKubernetesResource> resource(Kind kind, ObjectNode object) {
    return resources(kind)
        .resource(
            client
                .getKubernetesSerialization()
                .convertValue(object, GenericKubernetesResource.class));
  }

  private NonNamespaceOperation<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          Resource<GenericKubernetesResource>>
      resources(Kind kind) {
    var all = client.genericKubernetesResources(ApiRequests.definition(kind, kind.version()));
    return kind.namespaced() ? all.inNamespace(namespace) : all;
  }

  private <T> Optional<T> call(String verb, Kind kind, String name, Supplier<T> request)
      throws ApiException {
    return new ApiRequests(client, e -> ApiErrors.explained(verb, kind, namespace, name, e))
        .call(() -> Optional.ofNullable(request.get()));
  }

  private Lister lister() {
    return new Lister(client, namespace);
  }
}
