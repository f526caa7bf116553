package io.setkeeper.manifests.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.StringNode;

/** Tests of a patch as a request to the API server. */
class PatchTest {
  private static final JsonNode POD =
      Yaml.parse(
          """
          containers:
          - {name: proxy, image: envoy}
          - name: test
            image: mongo:7.0
            env: [{name: A}, {name: B}]
            envFrom: [{secretRef: {name: old}}]
          """);

  private static JsonNode request(String field, JsonNode value) {
    Patch patch = new Patch(POD);
    patch.set(JsonPointer.compile("/containers/0/image"), StringNode.valueOf("envoy"));
    patch.set(JsonPointer.compile("/containers/1/" + field), value);
    return patch.forApiServer();
  }

  private static JsonNode ofTest(String fields) {
    return Yaml.parse("containers: [{name: test, %s}]".formatted(fields));
  }

  @Test
  void itHasOnlyTheChangedFieldsWithTheNamesOfTheirItems() {
    assertThat(request("image", StringNode.valueOf("mongo:8.0")))
        .isEqualTo(ofTest("image: 'mongo:8.0'"));
  }

  @Test
  void aRemovedFieldIsNull() {
    assertThat(request("envFrom", MissingNode.getInstance())).isEqualTo(ofTest("envFrom: null"));
  }

  @Test
  void aListThatKubernetesWouldMergeIsReplaced() {
    assertThat(request("env", Yaml.parse("[{name: B}]")))
        .isEqualTo(ofTest("env: [{$patch: replace}, {name: B}]"));
  }

  @Test
  void anyOtherListAndANewOneHaveNoDirective() {
    assertThat(request("envFrom", Yaml.parse("[{secretRef: {name: new}}]")))
        .isEqualTo(ofTest("envFrom: [{secretRef: {name: new}}]"));
    assertThat(request("volumeMounts", Yaml.parse("[{name: ca}]")))
        .isEqualTo(ofTest("volumeMounts: [{name: ca}]"));
  }
}
