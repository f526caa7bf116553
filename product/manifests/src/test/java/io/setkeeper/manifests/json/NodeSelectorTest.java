package io.setkeeper.manifests.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class NodeSelectorTest {
  private static final List<JsonNode> NODES =
      List.of(node("a1", "a"), node("a2", "a"), node("b1", "b"));
  private static final String IN_ZONE_A =
      "'matchExpressions': [{'key': 'zone', 'operator': 'In', 'values': ['a']}]";

  @Test
  void aVolumeWithoutAnAffinityCanBeOnEveryNode() {
    assertThat(matching(NodeSelector.ofVolume(Json.object()))).containsExactly("a1", "a2", "b1");
  }

  @Test
  void aVolumeCanNameItsNodeByAField() {
    assertThat(matching(volume("{%s}".formatted(named("b1"))))).containsExactly("b1");
  }

  @Test
  void allRequirementsOfOneTermMustHold() {
    assertThat(matching(volume("{%s, %s}".formatted(IN_ZONE_A, named("b1"))))).isEmpty();
    assertThat(matching(volume("{%s}, {%s}".formatted(IN_ZONE_A, named("b1")))))
        .containsExactly("a1", "a2", "b1");
  }

  @Test
  void aStorageClassReachesItsAllowedTopologies() {
    JsonNode storageClass =
        json(
            "{'allowedTopologies': [{'matchLabelExpressions': [{'key': 'zone', 'values': ['a']}]}]}");

    assertThat(matching(NodeSelector.ofStorageClass(storageClass))).containsExactly("a1", "a2");
  }

  private static List<String> matching(NodeSelector selector) {
    return NODES.stream().filter(selector::matches).map(Json::name).toList();
  }

  private static String named(String node) {
    return "'matchFields': [{'key': 'metadata.name', 'operator': 'In', 'values': ['%s']}]"
        .formatted(node);
  }

  private static NodeSelector volume(String terms) {
    return NodeSelector.ofVolume(
        json(
            "{'spec': {'nodeAffinity': {'required': {'nodeSelectorTerms': [%s]}}}}"
                .formatted(terms)));
  }

  private static JsonNode node(String name, String zone) {
    return json("{'metadata': {'name': '%s', 'labels': {'zone': '%s'}}}".formatted(name, zone));
  }

  private static JsonNode json(String text) {
    return Json.parse(text.replace('\'', '"'));
  }
}
