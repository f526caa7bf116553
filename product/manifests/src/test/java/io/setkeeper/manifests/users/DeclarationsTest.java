package io.setkeeper.manifests.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.Privilege;
import io.setkeeper.manifests.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class DeclarationsTest {

  private static ObjectNode secret(String key, byte[] value) {
    ObjectNode secret =
        Json.parse(
            """
            {"metadata": {"name": "app"}, "stringData": {"username": "app", "password": " sesame ",
             "role": "clerk", "database": "shop", "roles": "read"}}\
            """);
    Json.with(secret, "stringData").remove(key);
    Json.with(secret, "data").put(key, Base64.getEncoder().encodeToString(value));
    return secret;
  }

  @Test
  void filesAreReadAsPeopleSaveThem() {
    Declaration.User user =
        Declarations.user(
            secret("roles", "readWrite,\r\nread@other\r\n".getBytes(StandardCharsets.UTF_16)));

    assertThat(user.roles()).hasToString("[readWrite@shop, read@other]");
    assertThat(user.password()).isEqualTo(" sesame ");
    assertThat(user.toString()).doesNotContain("sesame");
  }

  @Test
  void anEmptyCaFileNamesNone() {
    assertThat(Declarations.user(secret("caFile", new byte[0])).caFile()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{resource: {db: shop, collection: ''}, actions: [find, find]}]",
        "[\r\n\t{\"resource\":{\"db\":\"shop\",\"collection\":\"\"},\"actions\":[\"find\"]}\r\n]",
        "- actions: [find]\n  resource:\n    collection: ''\n    db: shop"
      })
  void privilegesAreJsonOrYaml(String text) {
    var role =
        (Declaration.Role)
            Declarations.read(Principal.Kind.ROLE, secret("privileges", text.getBytes(UTF_8)));

    assertThat(role.privileges())
        .containsExactly(new Privilege(Map.of("db", "shop", "collection", ""), "find"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          USER | password   | sesame\\r\\n | ends in a line break
          USER | password   | sesame\\t1 | control character
          USER | password   | '' | is empty
          USER | username   | app:sesame | not a valid name
          USER | database   | local | no users
          USER | roles      | ["sesame"] | not a list of roles
          ROLE | privileges | [{sesame | not a list of privileges
          ROLE | privileges | [null] | not a list of privileges
          ROLE | privileges | [{resource: {db: shop}, actions: [find]}] | not a list of privileges
          ROLE | privileges | [{resource: {cluster: true}, actions: [top]}] | outside its database
          """)
  void aFaultNamesTheSecretAndNoValue(Principal.Kind kind, String key, String value, String fault) {
    assertThatThrownBy(
            () -> Declarations.read(kind, secret(key, value.translateEscapes().getBytes(UTF_8))))
        .hasMessageContainingAll("Secret app", fault)
        .hasMessageNotContaining("sesame");
  }
}
