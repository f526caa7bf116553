package io.setkeeper.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class ListPageTest {
  @Test
  void aWantedObjectIsKeptWholeInAnyOrderOfFields() throws IOException {
    String own =
        """
        {"spec": {"name": "other", "list": [1, null, {}]}, "none": null,
         "metadata": {"creationTimestamp": null, "labels": {"name": "grün"}, "name": "own"},
         "status": {"phase": "Bound"}}
        """;
    String other =
        """
        {"spec": {}, "metadata": {"uid": "1", "name": "other", "labels": {"name": "own"}},
         "status": {"metadata": {"name": "own"}}}
        """;

    ListPage page =
        read(
            """
            {"items": [%1$s, %2$s, %1$s], "metadata": {"resourceVersion": "7", "continue": "on"}}
            """
                .formatted(other, own));

    assertThat(page.items()).singleElement().isEqualTo(JsonMapper.shared().readTree(own));
    assertThat(page.resourceVersion()).isEqualTo("7");
    assertThat(page.next()).isEqualTo("on");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{\"items\": []}", "{\"metadata\": {\"continue\": null}, \"items\": null}"})
  void anEmptyListIsItsOwnLastPage(String list) throws IOException {
    assertThat(read(list).items()).isEmpty();
    assertThat(read(list).next()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "<html>Please log in</html>",
        "{\"kind\": \"Status\"}",
        "{\"items\": {}}",
        "{\"items\": [{}]}",
        "{\"items\": []",
        "{\"items\": [{\"metadata\": {\"name\": \"other\"",
        "{\"items\": []} {\"kind\": \"Status\"}"
      })
  void anythingElseIsNotTakenForAnEmptyList(String answer) {
    assertThatIOException().isThrownBy(() -> read(answer));
  }

  private static ListPage read(String answer) throws IOException {
    return ListPage.read(new ByteArrayInputStream(answer.getBytes(UTF_8)), "own"::equals);
  }
}
