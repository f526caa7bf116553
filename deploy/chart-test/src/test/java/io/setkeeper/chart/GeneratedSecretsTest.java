package io.setkeeper.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** The test of the keys and passwords that the chart makes. */
class GeneratedSecretsTest {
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

  @Test
  void anUpgradeRendersNoSecretThatExists() {
    Release release = installed();
    Release upgraded = release.upgrade(values());

    for (String name : List.of("mongo-auth", "mongo-ca", "mongo-tls", "mongo-app")) {
      assertThat(secret(upgraded, name)).isSameAs(secret(release, name));
    }
  }

  @Test
  void otherRolesKeepTheLoginThatARotationHasWritten() {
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

  @Test
  void aSecretOfSomebodyElseIsNotReplaced() {
    Release release = installed().with("Secret", "mongo-app", "{}");

    assertThatThrownBy(() -> release.upgrade(values()))
        .hasMessageContaining("the chart has not made it");
  }

  @Test
  void withoutTheClusterEachRenderingIsTheSameOrRefused() {
    String[] omit = values("withoutCluster=omit");

    assertThatThrownBy(() -> Chart.render("mongo", "1.31.0", values()))
        .hasMessageContaining("withoutCluster=omit");
    assertThat(Chart.render("mongo", "1.31.0", omit))
        .isEqualTo(Chart.render("mongo", "1.31.0", omit));
  }
}
