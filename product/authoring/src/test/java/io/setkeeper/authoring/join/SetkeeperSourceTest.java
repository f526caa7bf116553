package io.setkeeper.authoring.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.authoring.create.JoinSettings;
import io.setkeeper.authoring.create.SetFiles;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.users.Principal;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.modernize.Source;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class SetkeeperSourceTest {
  private final ExampleSource source = new ExampleSource();
  private final ObjectNode annotations = Json.with(source.object, "metadata", "annotations");

  SetkeeperSourceTest() {
    Json.list(source.pod(), "containers")
        .addObject()
        .put("name", "sidecar")
        .put("image", "setkeeper/keeper:1");
    annotations.put(Annotations.PAUSED, "true");
  }

  @Test
  void itMustBePausedInItsOwnKubernetesCluster() {
    annotations.remove(Annotations.PAUSED);
    source.context = Optional.of("east");

    assertThatThrownBy(source::join)
        .hasMessageContaining("setkeeper.io/paused=true --overwrite --context east");
  }

  @Test
  void itsDeclaredUsersMoveWithTheirPasswords() {
    annotations.put(Annotations.USERS, "old");
    Json.with(source.secret, "stringData")
        .put("username", "ann")
        .put("database", "shop")
        .put("roles", "read");

    SetFiles files = SetFiles.of(source.join(), source.now);

    assertThat(files.secrets()).contains("hunter2").doesNotContain("shop-app");
    assertThat(files.manifests().stream().map(Source::text).collect(Collectors.joining()))
        .contains("old-connection")
        .doesNotContain("shop-app");
  }

  @Test
  void betweenKubernetesClustersBothSidesNeedRoutableNames() {
    source.context = Optional.of("east");

    assertThatThrownBy(source::join)
        .hasMessageContainingAll("resolve only in its own", "--member-names");
  }

  @Test
  void aSourceInAnotherKubernetesClusterIsNotMistakenForALocalWorkload() {
    source.context = Optional.of("east");
    source.acceptsRisks = true;
    source.members.replaceAll(
        it -> it.withHost(HostPort.parse("old-%d.example.org".formatted(it.id()))));

    JoinSettings join = source.join().join().orElseThrow();

    assertThat(join.annotations()).doesNotContainKey(Annotations.JOIN_SOURCE);
    assertThat(join.peers()).isEmpty();
    assertThat(join.notes()).anyMatch(it -> it.contains("must stay paused"));
  }

  @Test
  void inItsOwnNamespaceTheCopiedSecretsGetOtherNames() {
    annotations.put(Annotations.USERS, "old");
    source.namespace = "legacy";

    assertThat(source.join().join().orElseThrow().declarations().get(Principal.Kind.USER))
        .extracting(Json::name)
        .containsExactly("shop-old");
  }
}
