package io.setkeeper.manifests.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.users.ConnectionOptions;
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
  void connectionOptionsMayBeOnSeveralLinesAndInAnyCase() {
    String text = "?readpreference=nearest&readPreferenceTags=a:b,c:d\r\nreadPreferenceTags=\r\n";

    assertThat(options(text).text())
        .isEqualTo("readPreference=nearest&readPreferenceTags=a:b,c:d&readPreferenceTags=");
  }

  @Test
  void theRecommendedOptionsKeepTheUsersOwn() {
    String recommended = options("connecttimeoutms=9000&w=2").recommended().orElseThrow().text();

    assertThat(recommended).isEqualTo("heartbeatFrequencyMS=2000&connectTimeoutMS=9000&w=2");
    assertThat(options(recommended).recommended()).isEmpty();
  }

  private static ConnectionOptions options(String text) {
    return Declarations.user(secret(ConnectionOptions.KEY, text.getBytes(UTF_8))).options();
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
          USER | connectionOptions | mongodb://a:sesame@b/?w=1 | not a list of options
          USER | connectionOptions | proxyPassword=sesame | unsupported option proxyPassword
          USER | connectionOptions | connectTimeoutMS=3s | invalid value for connectTimeoutMS
          USER | connectionOptions | heartbeatFrequencyMS=499 | invalid value for heartbeatFrequencyMS
          USER | connectionOptions | appName=open sesame | invalid value for appName
          USER | connectionOptions | authSource=admin | which the sidecar sets
          USER | connectionOptions | TLS=true | invalid value for tls
          USER | connectionOptions | ssl=false | deprecated option ssl
          USER | connectionOptions | tls=false&tlsCertificateKeyFile=/a | combines
          USER | connectionOptions | w=1&W=2 | sets w twice
          USER | connectionOptions | w=0&journal=true | combines
          USER | connectionOptions | maxStalenessSeconds=90 | read preference primary
          USER | connectionOptions | minPoolSize=101 | above maxPoolSize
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
