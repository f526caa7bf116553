package io.setkeeper.server.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.ObjectCreation;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.sandbox.Sandbox;
import io.setkeeper.sandbox.SandboxSettings;
import io.setkeeper.server.manifest.Manifests;
import io.setkeeper.server.manifest.SetManifest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a later {@code up} starts. The sandbox has no images, so no pod runs. */
class UpObjectsTest {
  private static final String EXAMPLE = "mongo";
  private static final String FILES =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: NAME, namespace: NAME}
      spec: {clusterIP: None, selector: {app: NAME}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: NAME, namespace: NAME}
      spec:
        serviceName: NAME
        selector: {matchLabels: {app: NAME}}
        template:
          metadata: {labels: {app: NAME}}
          spec:
            containers:
              - {name: mongo, image: "mongo:8.0", args: [--replSet, rs0]}
              - name: keeper
                image: setkeeper/keeper
                env: [{name: MONGO_SIDECAR_POD_LABELS, value: app=NAME}]
      """;

  private final List<String> said = new ArrayList<>();
  private Sandbox sandbox;
  private Kube kube;

  @BeforeEach
  void start(@TempDir Path directory) {
    sandbox = Sandbox.start(new SandboxSettings(directory, List.of()));
    kube = Kube.open(sandbox.kubeconfig());
  }

  @AfterEach
  void stop() {
    kube.close();
    sandbox.close();
  }

  /** Creates the missing objects, and returns the StatefulSets for which it would wait. */
  private List<String> up(String name, Optional<Integer> shards) {
    said.clear();
    List<Manifest> objects =
        UpObjects.of(
                Manifests.of(
                    List.of(SourceFile.made("f.yaml", FILES.replace("NAME", name))),
                    _ -> true,
                    _ -> {}),
                name.equals(EXAMPLE),
                new DeploymentSize(Optional.empty(), shards, Optional.empty()),
                new ApplicationSetup(
                    Optional.empty(),
                    new PortReservation(Optional.empty()),
                    List.of(),
                    false,
                    new SeedLoader(Optional.empty()),
                    new MongodOverrides(List.of(), List.of())),
                SandboxBackups.NONE)
            .in(kube, said::add);
    new ObjectCreation(kube, said::add).create(objects);
    return SetManifest.withRouters(objects).stream().map(it -> it.manifest().ref().name()).toList();
  }

  @Test
  void withoutFilesItStartsWhatTheSandboxHasAndAddsNoExample() {
    up("shop", Optional.of(1));
    assertThat(up("blog", Optional.empty())).containsExactly("blog");

    assertThat(up(EXAMPLE, Optional.empty()))
        .containsExactlyInAnyOrder("blog", "shop-config", "shop-shard-0", "shop-router");
    assertThat(said).allMatch(it -> it.endsWith(" kept"));
    assertThatThrownBy(() -> up(EXAMPLE, Optional.of(2))).hasMessageContaining("--shards");
  }

  @Test
  void theExampleGetsItsMissingObjectsAndOtherSetsAreNamed() {
    up(EXAMPLE, Optional.empty());
    up("shop", Optional.empty());
    kube.delete(Ref.to(Kind.SERVICE, EXAMPLE, EXAMPLE));

    assertThat(up(EXAMPLE, Optional.empty())).containsExactly(EXAMPLE);
    assertThat(said)
        .contains(
            "service/mongo created",
            "The sandbox also runs statefulset.apps/shop in namespace shop");
  }
}
