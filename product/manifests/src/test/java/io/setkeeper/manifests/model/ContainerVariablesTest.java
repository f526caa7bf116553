package io.setkeeper.manifests.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The rules by which the kubelet puts the variables of a container together. */
class ContainerVariablesTest {
  private static final Map<String, String> OBJECTS =
      Map.of(
          "ConfigMap a", "{'data': {'HOST': 'first', 'RAW': '$(HOST)'}}",
          "Secret b",
              "{'data': {'HOST': 'c2Vjb25k', 'USER': 'eA=='}, 'stringData': {'USER': 'ann'}}");

  private static ContainerVariables of(String container) {
    return ContainerVariables.of(
        json(container),
        (kind, name) ->
            Optional.ofNullable(OBJECTS.get(kind.kind() + " " + name))
                .map(ContainerVariablesTest::json));
  }

  private static JsonNode json(String text) {
    return Json.parse(text.replace('\'', '"'));
  }

  @Test
  void aLaterSourceWinsAndOnlyWrittenValuesAreExpanded() {
    ContainerVariables variables =
        of(
            """
            {'envFrom': [{'configMapRef': {'name': 'a'}}, {'secretRef': {'name': 'b'}},
                         {'prefix': 'OLD_', 'configMapRef': {'name': 'a'}}],
             'env': [{'name': 'USER', 'value': '$(USER)@$(HOST)'}]}\
            """);

    assertThat(variables.values(Map.of(), _ -> Optional.empty()))
        .containsEntry("HOST", "second")
        .containsEntry("OLD_HOST", "first")
        .containsEntry("RAW", "$(HOST)")
        .containsEntry("USER", "ann@second");
    assertThat(variables.toString()).doesNotContain("ann", "second");
  }

  @Test
  void theCallerDecidesAboutWhatIsNotAtHand() {
    ContainerVariables variables =
        of(
            """
            {'envFrom': [{'secretRef': {'name': 'gone'}}],
             'env': [{'name': 'A', 'valueFrom': {'secretKeyRef': {'name': 'gone', 'key': 'k'}}},
                     {'name': 'B', 'valueFrom': {'secretKeyRef': {'name': 'b', 'key': 'k'}}},
                     {'name': 'C', 'valueFrom': {'fieldRef': {}}}]}\
            """);

    assertThat(variables.values(Map.of(), it -> Optional.of(it.getClass().getSimpleName())))
        .isEqualTo(Map.of("A", "NoSource", "B", "NoKey", "C", "OfNode"));
  }
}
