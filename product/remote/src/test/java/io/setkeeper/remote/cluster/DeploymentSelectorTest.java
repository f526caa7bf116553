package io.setkeeper.remote.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.Environment;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeploymentSelectorTest {
  private static final String SIDECAR = "setkeeper/keeper:1";
  private static final String JOINING = set("shop", SIDECAR, "db/statefulset/old");

  private final Path directory;

  DeploymentSelectorTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void theSourceOfAMigrationAndItsArbiterAreMeantOnlyByName() throws IOException {
    String[] sets = {set("old", "exporter", ""), set("old-arbiter", "exporter", ""), JOINING};

    assertThat(chosen(Optional.empty(), sets)).isEqualTo("shop");
    assertThat(chosen(Optional.of("old"), sets)).isEqualTo("old");
  }

  @Test
  void aSourceWithSidecarsAndAnUnrelatedSetAreOffered() {
    assertThatThrownBy(() ->
            chosen(
                Optional.empty(), set("old", SIDECAR, ""), set("other", "exporter", ""), JOINING))
        .hasMessageContaining("[old, other, shop]");
  }

  private static String set(String name, String secondImage, String source) {
    return """
    {"metadata": {"name": "%s", "namespace": "db", "annotations": {"join.setkeeper.io/source": "%s"}},
     "spec": {"template": {"spec": {"containers": [
       {"name": "mongo", "image": "mongo", "command": ["mongod", "--replSet=rs0"]}, {"name": "second", "image": "%s"}]}}}}
    """
        .formatted(name, source, secondImage);
  }

  private String chosen(Optional<String> name, String... sets) throws IOException {
    try (FakeApi api = new FakeApi()) {
      Path kubeconfig =
          api.with(
                  "GET /apis/apps/v1/namespaces/db/statefulsets",
                  "{\"items\": [%s]}".formatted(String.join(",", sets)))
              .kubeconfig(directory);
      try (KubeSession session =
          KubeSession.open(
              KubeContext.read(Optional.of(kubeconfig), Optional.empty(), Environment.ofProcess()),
              "db")) {
        return DeploymentSelector.read(session)
            .replicaSet(DeploymentSelector.Name.parse(name, Optional.empty()))
            .set()
            .name();
      }
    }
  }
}
