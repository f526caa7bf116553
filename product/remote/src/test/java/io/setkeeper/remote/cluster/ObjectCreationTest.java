package io.setkeeper.remote.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.kubernetes.ApiResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The creation of objects, with a fake API server. */
class ObjectCreationTest {
  private static final ObjectNode NAMESPACE = Meta.create("v1", "Namespace", "", "shop");
  private static final ObjectNode SETTINGS = Meta.create("v1", "ConfigMap", "shop", "settings");

  @AutoClose private final FakeApi api = FakeApi.withStore();
  @AutoClose private final Kube kube;
  private final List<String> said = new ArrayList<>();

  ObjectCreationTest(@TempDir Path directory) throws IOException {
    kube = Kube.open(api.kubeconfig(directory));
  }

  private void create(ObjectNode... objects) {
    new ObjectCreation(kube, said::add)
        .create(
            Stream.of(objects)
                .map(it -> new Manifest("f.yaml", Ref.of(it, "").orElseThrow(), it))
                .toList());
  }

  private List<String> namespaces() {
    return kube.list(Kind.NAMESPACE, "").stream().map(Json::name).toList();
  }

  @Test
  void aNamespaceAndItsObjectsAreCreatedTogetherOrNotAtAll() {
    // Only a strict request finds the field, and only in a namespace that exists.
    api.reacting((request, body) -> {
      if (request.matches("POST .*/kube-public/.*fieldValidation=Strict")
          && body.contains("\"date\"")) {
        api.once(
            "create configmaps", ApiResponse.failure(400, "BadRequest", "unknown field \"date\""));
      }
    });
    assertThatThrownBy(() -> create(NAMESPACE, SETTINGS.deepCopy().put("date", "green")))
        .hasMessageContaining("configmap/settings in f.yaml can't be created")
        .hasMessageContaining("unknown field \"date\"");
    assertThat(namespaces()).doesNotContain("shop");

    create(NAMESPACE, SETTINGS);
    assertThat(said).containsExactly("namespace/shop created", "configmap/settings created");
  }

  /** Two restores of the same second have the same namespace. */
  @Test
  void onlyOneCanCreateANamespaceAndNobodyDeletesThatOfAnother() {
    Ref ref = Ref.to(Kind.NAMESPACE, "", "past");
    ObjectNode object = Json.parse("{\"metadata\": {\"name\": \"past\"}}");
    kube.create(ref, object);
    ObjectNode created = kube.find(ref).orElseThrow();

    assertThatThrownBy(() -> kube.create(ref, object))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.code()).isEqualTo(409));
    ObjectNode another = created.deepCopy();
    Json.with(another, "metadata").put("uid", "another");
    assertThatThrownBy(() -> kube.delete(ref, another)).isInstanceOf(ApiException.class);
    assertThat(namespaces()).contains("past");
    kube.delete(ref, created);
  }

  @Test
  void aNamespaceThatNoFileHasIsCreatedToo() {
    create(SETTINGS, Meta.create("v1", "ConfigMap", "shop", "others"));
    assertThat(said)
        .containsExactly(
            "namespace/shop created", "configmap/settings created", "configmap/others created");
    create(SETTINGS);
    assertThat(said.getLast()).isEqualTo("configmap/settings kept");
  }
}
