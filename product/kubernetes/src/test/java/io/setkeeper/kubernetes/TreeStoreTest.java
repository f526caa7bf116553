package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.setkeeper.manifests.json.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class TreeStoreTest {
  private int conversions;
  private final TreeStore store =
      new TreeStore(object -> {
        conversions++;
        return InCluster.untyped().convertValue(object, ObjectNode.class);
      });

  @Test
  void aWatchedPodIsConvertedOnceAndKeptWithoutItsManagedFields() {
    String json =
        """
        {"metadata": {"name": "mongo-0", "resourceVersion": "7", "managedFields": [{"manager": "m"}]},
         "status": {"podIP": "10.0.0.1"}}
        """;
    store.put("mongo-0", InCluster.untyped().unmarshal(json, GenericKubernetesResource.class));

    assertThat(store.tree(store.get("mongo-0")).toString())
        .isEqualTo(
            Json.parse(
                    """
                    {"metadata": {"name": "mongo-0", "resourceVersion": "7"}, "status": {"podIP": "10.0.0.1"}}
                    """)
                .toString());
    assertThat(conversions).isOne();
  }

  @Test
  void aListedPodAndItsWatchEventsHaveTheSameKey() {
    String json =
        """
        {"metadata": {"name": "mongo-0", "namespace": "shop"}}
        """;
    GenericKubernetesResource watched =
        InCluster.untyped().unmarshal(json, GenericKubernetesResource.class);

    assertThat(store.getKey(TreeStore.wrap(Json.parse(json)))).isEqualTo(store.getKey(watched));
  }
}
