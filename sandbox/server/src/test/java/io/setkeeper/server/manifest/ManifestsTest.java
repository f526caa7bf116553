package io.setkeeper.server.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.ObjectCreation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The objects that {@code up} takes from files. */
class ManifestsTest {
  private static final String SET =
      """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        template: {spec: {containers: [{name: db, image: IMAGE}]}}
      """;
  private static final String MONGO = SET.replace("IMAGE", "mongo:7.0");
  private static final String WEB =
      "---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\n";

  private final List<String> said = new ArrayList<>();

  private List<Manifest> of(List<SourceFile> files) {
    return Manifests.of(
        files,
        container -> container.image().startsWith("mongo") || container.isSidecar(),
        said::add);
  }

  private List<Manifest> read(String text) {
    return of(List.of(SourceFile.made("f.yaml", text)));
  }

  private static List<SourceFile> filesIn(String directory) throws IOException {
    List<SourceFile> read = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of(directory))) {
      for (Path file : files.sorted().toList()) {
        if (file.toString().endsWith(".yaml") && !file.endsWith("kustomization.yaml")) {
          read.add(SourceFile.made(file.toString(), Files.readString(file)));
        }
      }
    }
    return read;
  }

  private static List<String> names(List<Manifest> manifests) {
    return manifests.stream().map(manifest -> manifest.ref().toString()).toList();
  }

  @Test
  void theExamplesObjectsAreInTheOrderOfTheirCreation() throws IOException {
    assertThat(names(of(filesIn("../../examples/mongo"))))
        .containsExactly(
            "storageclass.storage.k8s.io/fast", "service/mongo", "statefulset.apps/mongo");
    assertThat(said).isEmpty();
  }

  @Test
  void theSandboxSupportsAllObjectsOfTheDeployedManifests() throws IOException {
    assertThat(Manifests.of(filesIn("../../deploy/manifests"), image -> true, said::add))
        .hasSize(8);
  }

  @Test
  void anAliasStandsForItsValue() {
    String shared = MONGO.replace("{name: db}", "&name {name: db}") + "spare: *name\n";
    assertThat(read(shared).getFirst().object().at("/spare/name").asString()).isEqualTo("db");
  }

  @Test
  void invalidYamlIsRefusedWithItsLine() {
    assertThatThrownBy(() -> read("kind: Service\n  metadata: [\n"))
        .hasMessageContaining("f.yaml can't be read: line 2");
  }

  @Test
  void aFileWithoutAnObjectIsRefused() {
    assertThatThrownBy(() -> read("---\n# nothing\n")).hasMessageContaining("has no object");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "- a|it has no apiVersion",
        "{apiVersion: v1, kind: Service}|line 1: this Service has no metadata.name",
        "{apiVersion: v1, kind: List, items: [{kind: Pod}]}|it has no apiVersion",
      })
  void whatIsNoObjectIsRefused(String text, String why) {
    assertThatThrownBy(() -> read(text)).hasMessageContaining("f.yaml").hasMessageContaining(why);
  }

  @Test
  void otherKindsAreLeftOutInOneLine() {
    String monitor =
        "---\napiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: db}\n";
    assertThat(names(read(MONGO + WEB + monitor))).containsExactly("statefulset.apps/db");
    assertThat(said)
        .containsExactly(
            "Left out, because the sandbox does not support them: Deployment web, ServiceMonitor"
                + " db");
  }

  @Test
  void aStatefulSetOfSomethingElseIsLeftOutToo() {
    String cache = "---\n" + SET.replace("name: db", "name: cache").replace("IMAGE", "redis:7");
    assertThat(names(read(MONGO + cache))).containsExactly("statefulset.apps/db");
    assertThat(said).hasSize(1).first().asString().endsWith("StatefulSet cache (image redis:7)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "apps/v1|Deployment|only Deployment db",
        "serving.knative.dev/v1|Service|only Service db",
        "apps/v1|Statefulset|Write kind: StatefulSet",
        "apps/v1|StatfulSets|Write kind: StatefulSet",
        "v1|Servcie|Write kind: Service",
        "v2|Service|Write apiVersion: v1",
        "app/v1|StatefulSet|no cluster serves a StatefulSet with the apiVersion app/v1",
      })
  void filesWithoutAStatefulSetAndMistakesAreRefused(String version, String kind, String why) {
    assertThatThrownBy(
            () -> read("{apiVersion: %s, kind: %s, metadata: {name: db}}".formatted(version, kind)))
        .hasMessageContaining(why);
  }

  @Test
  void anImageThatCannotRunIsNamed() {
    assertThatThrownBy(() -> read(SET.replace("IMAGE", "nginx:1.27")))
        .hasMessageContaining("StatefulSet db (image nginx:1.27)");
    String sidecar = "web:1}, {name: x, image: cvallance/mongo-k8s-sidecar}";
    String unknown = SET.replace("IMAGE}", sidecar);
    assertThatThrownBy(() -> read(unknown)).hasMessageContaining("'web:1' of container 'db'");
  }

  @Test
  void aContainerBesideMongodThatCannotRunIsLeftOut() {
    String exporter = MONGO.replace("mongo:7.0}", "mongo:7.0}, {name: x, image: exporter:1}");
    List<Manifest> manifests = read(exporter);
    assertThat(manifests.getFirst().object().at("/spec/template/spec/containers")).hasSize(1);
    assertThat(said).anyMatch(line -> line.contains("container x of db (image exporter:1)"));
  }

  @ParameterizedTest
  @CsvSource({"NodePort", "LoadBalancer"})
  void aPublicServiceBecomesAnOrdinaryOne(String type) {
    Manifest service =
        read("""
        apiVersion: v1
        kind: Service
        metadata: {name: out}
        spec: {type: %s, externalTrafficPolicy: Local, ports: [{port: 1, nodePort: 30001}]}
        """
                .formatted(type))
            .getFirst();
    assertThat(service.object().path("spec").toString()).isEqualTo("{\"ports\":[{\"port\":1}]}");
    assertThat(said).hasSize(1).first().asString().contains("Service out", "not " + type);
  }

  @Test
  void whatOnlyTheServerWritesIsRemoved() {
    Manifest pvc =
        read("""
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: data-db-0, uid: 1-2, resourceVersion: "7"}
        spec: {volumeName: pvc-1-2}
        status: {phase: Bound}
        """)
            .getFirst();
    assertThat(pvc.object().toString())
        .isEqualTo(
            "{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\","
                + "\"metadata\":{\"name\":\"data-db-0\"},\"spec\":{}}");
  }

  @Test
  void aPodOfAStatefulSetInTheFilesIsLeftOut() {
    String pod =
        """
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: db-0
          ownerReferences: [{kind: StatefulSet, name: db, controller: true}]
        """;
    assertThat(names(read(MONGO + pod))).containsExactly("statefulset.apps/db");
    assertThat(said).containsExactly("Pod db-0 is left out, because StatefulSet db creates it");
  }

  @Test
  void aServiceThatExistsNowhereIsNamed() {
    List<Manifest> manifests = read(MONGO);
    assertThatThrownBy(() -> ObjectCreation.checkServices(manifests, ref -> false))
        .hasMessageContaining("service 'db'")
        .hasMessageContaining("f.yaml");
  }

  @Test
  void aServiceInTheClusterIsEnough() {
    List<Manifest> manifests = read(MONGO);
    ObjectCreation.checkServices(manifests, ref -> ref.toString().equals("service/db"));
    assertThat(manifests).hasSize(1);
  }

  @Test
  void theItemsOfAListAreReadOneByOne() {
    assertThat(
            read(
                """
                {"apiVersion": "v1", "kind": "List", "items": [
                  {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "a"}},
                  {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "b", "namespace": "x"}}]}
                """))
        .extracting(m -> m.ref().collection())
        .containsExactly("/api/v1/namespaces/default/services", "/api/v1/namespaces/x/services");
  }
}
