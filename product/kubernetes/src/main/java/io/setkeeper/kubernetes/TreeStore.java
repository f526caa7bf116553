package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.setkeeper.manifests.json.Json;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * An informer's store that converts each object to a JSON tree when it arrives, and keeps only the
 * tree. The informer works with the client's own type, so each tree is wrapped in one.
 */
final class TreeStore extends BasicItemStore<GenericKubernetesResource> {
  private static final String TREE = "tree";

  private final Function<GenericKubernetesResource, ObjectNode> convert;

  TreeStore(Function<GenericKubernetesResource, ObjectNode> convert) {
    super(Cache::metaNamespaceKeyFunc);
    this.convert = convert;
  }

  /** Wraps a tree, with the metadata by which the informer identifies objects and versions. */
  static GenericKubernetesResource wrap(ObjectNode tree) {
    ObjectMeta metadata = new ObjectMeta();
    metadata.setNamespace(Json.namespace(tree));
    metadata.setName(Json.name(tree));
    metadata.setResourceVersion(Json.text(tree, "metadata", "resourceVersion"));
    GenericKubernetesResource wrapper = new GenericKubernetesResource();
    wrapper.setMetadata(metadata);
    wrapper.setAdditionalProperty(TREE, tree);
    return wrapper;
  }

  /** The tree of an object, whether it is wrapped or comes from a watch. */
  ObjectNode tree(GenericKubernetesResource object) {
    return object.getAdditionalProperties().get(TREE) instanceof ObjectNode tree
        ? tree
        : convert.apply(object);
  }

  @Override
  public @Nullable GenericKubernetesResource put(String key, GenericKubernetesResource object) {
    ObjectNode tree = tree(object);
    Json.with(tree, "metadata").remove("managedFields"); // large, and nobody reads it
    return super.put(key, wrap(tree));
  }
}
