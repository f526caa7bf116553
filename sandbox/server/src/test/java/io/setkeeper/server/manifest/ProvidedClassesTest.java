package io.setkeeper.server.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

class ProvidedClassesTest {
  private static final Manifest SET =
      manifest(
          """
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: tea}
          spec:
            volumeClaimTemplates:
            - {metadata: {name: a}, spec: {storageClassName: fast}}
            - {metadata: {name: b, annotations: {volume.beta.kubernetes.io/storage-class: old}}}
            - {metadata: {name: c}, spec: {storageClassName: fast}}
            - {metadata: {name: d}, spec: {storageClassName: ""}}
            - metadata: {name: e, annotations: {volume.beta.kubernetes.io/storage-class: wins}}
              spec: {storageClassName: loses}
          """);
  private static final Manifest FAST =
      manifest("{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}}");

  private static Manifest manifest(String yaml) {
    ObjectNode object = (ObjectNode) new YAMLMapper().readTree(yaml);
    return new Manifest("set.yaml", Ref.of(object, "default").orElseThrow(), object);
  }

  @Test
  void classesThatTheFilesNameAndDoNotDefineAreProvided() {
    ProvidedClasses provided = ProvidedClasses.of(List.of(SET), _ -> false);

    assertThat(provided.manifests())
        .extracting(made -> Json.name(made.object()))
        .containsExactly("fast", "old", "wins");
    assertThat(provided.inWords("storageclass.storage.k8s.io/fast created"))
        .isEqualTo(
            "StorageClass fast is not in these files: the sandbox provides it; a cluster must have"
                + " it");
    assertThat(provided.inWords("service/tea created")).isEqualTo("service/tea created");
  }

  @Test
  void classesInTheFilesOrInTheSandboxAreNot() {
    assertThat(
            ProvidedClasses.of(List.of(FAST, SET), ref -> !ref.name().equals("fast")).manifests())
        .isEmpty();
  }
}
