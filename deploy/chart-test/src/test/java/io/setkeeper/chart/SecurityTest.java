package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The test of the chart's values for users, groups and the files that they may read. */
class SecurityTest {
  private static JsonNode pod(String... values) {
    return Documents.pod(Chart.render("mongo", "1.31.0", values));
  }

  @Test
  void aMongodOfAnotherUserGetsAKeyFileOfItsOwn() {
    JsonNode pod = pod("auth.secret=users", "mongod.securityContext.runAsUser=1001");
    assertThat(pod.at("/initContainers/0/command").valueStream().map(JsonNode::asString))
        .containsExactly("install", "-m", "0400", "/etc/secret/key", "/etc/mongod/key/key");
    assertThat(pod.at("/initContainers/0/securityContext"))
        .isEqualTo(pod.at("/containers/0/securityContext"));
    assertThat(pod.at("/containers/0/securityContext/runAsUser").asInt()).isEqualTo(1001);
    assertThat(pod.at("/volumes/2").has("emptyDir")).isTrue();
  }

  @Test
  void aMongodOfRootReadsTheSecretItself() {
    JsonNode pod =
        pod("auth.secret=users", "mongod.securityContext=null", "podSecurityContext=null");
    assertThat(pod.has("securityContext")).isFalse();
    assertThat(pod.has("initContainers")).isFalse();
    assertThat(pod.at("/containers/0").has("securityContext")).isFalse();
    assertThat(pod.at("/volumes/2/secret/defaultMode").asInt()).isEqualTo(0400);
  }

  @Test
  void existingFilesAreGivenToTheUser() {
    JsonNode pod = pod("storage.chown=true", "mongod.securityContext.runAsUser=1000680000");
    assertThat(pod.at("/initContainers/0/command").valueStream().map(JsonNode::asString))
        .containsExactly("chown", "-R", "1000680000", "/data/db");
  }

  @Test
  void filesCantBeGivenToNobody() {
    assertThatThrownBy(() -> pod("storage.chown=true", "mongod.securityContext=null"))
        .hasMessageContaining("storage.chown needs mongod.securityContext.runAsUser");
  }
}
