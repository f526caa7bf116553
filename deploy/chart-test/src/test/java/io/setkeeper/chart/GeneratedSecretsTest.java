package io.setkeeper.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** The test of the keys and passwords that the chart makes. */
class GeneratedSecretsTest {
  private static final String FAILOVER = "connectTimeoutMS=3000&heartbeatFrequencyMS=2000";

  private static String[] values(String... more) {
    return Stream.concat(
            Stream.of(
                "auth.generate=true",
                "tls.generate=true",
                "users.app.database=shop",
                "users.app.roles[0]=read"),
            Stream.of(more))
        .toArray(String[]::new);
  }

  private static Release installed() {
    return Release.ofOlderChart(values("withoutCluster=generate"));
  }

  private static ObjectNode secret(Release release, String name) {
    return Objects.requireNonNull(release.objects().get("Secret " + name));
  }

  private static String encoded(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  private static String options(Release release) {
    String text = secret(release, "mongo-app").at("/data/connectionOptions").asString("");
    return new String(Base64.getDecoder().decode(text), UTF_8);
  }

  @Test
  void aNewUserGetsTheFailoverOptionsAndAnExistingOneKeepsItsConnectionString() {
    Release release = installed();
    assertThat(options(release)).isEqualTo(FAILOVER);
    ObjectNode data = secret(release, "mongo-app").withObject("data");

    data.remove("connectionOptions");
    assertThat(options(release.upgrade(values("users.app.roles[1]=dbAdmin")))).isEmpty();
    data.put("connectionOptions", encoded("w=2"));
    assertThat(options(release.upgrade(values()))).isEqualTo("w=2");
  }

  @Test
  void connectionOptionsFromTheValuesApplyUntilTheValueIsRemoved() {
    Release release =
        installed().upgrade(values("users.app.connectionOptions=w=2&connectTimeoutMS=9000"));

    assertThat(options(release)).isEqualTo("heartbeatFrequencyMS=2000&w=2&connectTimeoutMS=9000");
    assertThat(options(release.upgrade(values()))).isEqualTo(FAILOVER);
  }

  @Test
  void anUpgradeRendersNoSecretThatExists() {
    Release release = installed();
    Release upgraded = release.upgrade(values());

    for (String name : List.of("mongo-auth", "mongo-ca", "mongo-tls", "mongo-app")) {
      assertThat(secret(upgraded, name)).isSameAs(secret(release, name));
    }
  }

  @Test
  void otherRolesKeepTheCredentialsThatARotationHasWritten() {
    Release release = installed();
    ObjectNode data =
        secret(release, "mongo-app").withObject("data").put("username", encoded("app-alt"));

    ObjectNode changed = secret(release.upgrade(values("users.app.roles[1]=dbAdmin")), "mongo-app");

    assertThat(changed.path("data"))
        .isEqualTo(data.deepCopy().put("roles", encoded("read, dbAdmin")));
    assertThat(changed.at("/metadata/annotations").toString())
        .contains("pre-upgrade", "before-hook-creation");
  }

  @Test
  void aLostSecretIsMadeAgainOnlyIfTheRunningMembersAcceptIt() {
    Release release = installed();
    release.statefulSet().putObject("status").put("readyReplicas", 3);

    release.objects().remove("Secret mongo-tls");
    assertThat(secret(release.upgrade(values()), "mongo-tls").at("/data/ca.crt"))
        .isEqualTo(secret(release, "mongo-ca").at("/data/tls.crt"));
    release.objects().remove("Secret mongo-ca");
    assertThatThrownBy(() -> release.upgrade(values()))
        .hasMessageContaining("shop/mongo-tls is missing");
    release.objects().remove("Secret mongo-auth");
    assertThatThrownBy(() -> release.upgrade(values()))
        .hasMessageContaining("shop/mongo-auth is missing");
  }

  @ParameterizedTest
  @CsvSource({
    "mongo-app, replicas=3, the chart did not create it",
    "mongo-auth, replicas=3, lacks the entry username",
    "mongo-tls, replicas=3, lacks the entry tls-combined.pem",
    "mongo-tls, tls.issuer=vault, cert-manager would overwrite",
    "mongo-ca, tls.certManager=true, cert-manager would overwrite"
  })
  void aSecretOfSomebodyElseIsNeitherUsedNorReplaced(String name, String value, String message) {
    Release release =
        Release.ofOlderChart(values("withoutCluster=omit", value))
            .withoutStatefulSet()
            .with("Secret", name, "{}");

    assertThatThrownBy(() -> release.upgrade(values(value))).hasMessageContainingAll(name, message);
  }

  @Test
  void credentialsOfSomebodyElseAreUsedOnlyIfTheMembersHaveThemAlready() {
    Release release = Release.ofOlderChart("auth.generate=true", "withoutCluster=generate");
    ObjectNode credentials = secret(release, "mongo-auth");
    credentials.withObject("metadata").remove("annotations");

    assertThat(secret(release.upgrade("auth.generate=true"), "mongo-auth")).isSameAs(credentials);
    assertThatThrownBy(() -> release.withoutStatefulSet().upgrade("auth.generate=true"))
        .hasMessageContaining("set auth.secret=mongo-auth");
  }

  @Test
  void aUserWhoseSecretIsLostGetsANewPasswordOnlyOnRequest() {
    Release release = installed();
    ObjectNode data =
        secret(release, "mongo-app").withObject("data").put("username", encoded("app-alt"));
    release.objects().remove("Secret mongo-app");

    assertThatThrownBy(() -> release.upgrade(values()))
        .hasMessageContaining("confirm=new-passwords/2");
    assertThat(release.upgrade(values("confirm=new-passwords/2")).objects())
        .containsKey("Secret mongo-app");
    String uri =
        "mongodb://a:b@c/shop?replicaSet=rs0&authSource=shop&%s&tls=true&tlsCAFile=/ca"
            .formatted(FAILOVER);
    secret(release, "mongo-app-connection").set("data", data.deepCopy().put("uri", encoded(uri)));
    assertThat(secret(release.upgrade(values()), "mongo-app").path("data")).isEqualTo(data);
  }

  @Test
  void withoutTheClusterEachRenderingIsTheSameOrRefused() {
    String[] omit = values("withoutCluster=omit");

    assertThatThrownBy(() -> Chart.render("mongo", "1.31.0", values()))
        .hasMessageContaining("withoutCluster=omit");
    assertThat(Chart.render("mongo", "1.31.0", omit))
        .isEqualTo(Chart.render("mongo", "1.31.0", omit));
  }

  @Test
  void theNotesNameValuesThatAnExistingSecretOverrides() {
    assertThat(Chart.notes("users.a.secret=own", "users.a.database=shop", "users.b.secret=other"))
        .containsOnlyOnce("have no effect")
        .contains("users.a names the Secret own, so these values have no effect: database.");
  }
}
