package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.model.ModernizeOptions;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The changes to PVCs and StorageClasses. */
class StorageTest {
  private static final String SET =
      """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
            - {name: mongo, image: "mongo:7.0", command: [mongod, --replSet, rs0]}
        volumeClaimTemplates:
        - metadata:
            name: data
            annotations:
              ANNOTATION
          spec:
            resources: {requests: {storage: 1Gi}}
      """;

  private static String set(String annotation) {
    return SET.replace("ANNOTATION", annotation);
  }

  @ParameterizedTest
  @ValueSource(strings = {"fast", "\"\""})
  void anAnnotationStaysBecauseAChangedPvcWouldMeanToCreateTheStatefulSetAgain(String name) {
    String given = set("volume.beta.kubernetes.io/storage-class: " + name);
    assertThat(Runs.text(given)).contains(given.substring(given.indexOf("  volumeClaimTemplates")));
  }

  @Test
  void otherAnnotationsStay() {
    String given = set("volume.beta.kubernetes.io/storage-class: fast\n        mine: \"1\" # kept");
    assertThat(Runs.of(given, Runs.storageClass("ssd")).files().getFirst().text())
        .contains("      annotations:\n        mine: \"1\" # kept\n");
  }

  @Test
  void theRequestedClassReplacesTheOther() {
    Result result =
        Runs.of(
            set("volume.beta.kubernetes.io/storage-class: fast"), Runs.storageClass("standard"));
    assertThat(result.files().getFirst().text()).contains("storageClassName: standard");
    assertThat(result.changes())
        .anySatisfy(c -> assertThat(c.why()).contains("--storage-class, in place of fast"));
  }

  @Test
  void aClassWithoutProvisionerIsRemovedIfAnotherIsNamed() throws IOException {
    Result result = Modernizer.modernize(Runs.recipe(), Runs.storageClass("standard"));
    assertThat(result.files())
        .filteredOn(file -> file.name().startsWith("storageclass"))
        .singleElement()
        .extracting(Source::text)
        .isEqualTo("");
    assertThat(Runs.findings(result)).doesNotContain("provisions");
  }

  @Test
  void aClassForGlusterfsStaysAndItsReaderLearnsWhatServesIt() throws IOException {
    for (ModernizeOptions options : List.of(Runs.PLAIN, Runs.target("1.34"))) {
      Result result = Modernizer.modernize(Runs.recipe(), options);
      assertThat(result.files())
          .filteredOn(file -> file.name().startsWith("storageclass"))
          .singleElement()
          .extracting(Source::text)
          .asString()
          .contains("provisioner: kubernetes.io/glusterfs");
      assertThat(Runs.findings(result))
          .contains("from Kubernetes 1.26 on, only Setkeeper's provisioner serves this class")
          .contains("its resturl is not a URL");
    }
  }

  @Test
  void aClusterWithItsOwnProvisionerForGlusterfsNeedsNoOther() throws IOException {
    assertThat(Runs.findings(Modernizer.modernize(Runs.recipe(), Runs.target("1.25"))))
        .contains("its volumes are on GlusterFS")
        .doesNotContain("only Setkeeper's provisioner");
  }

  @Test
  void aClusterWithoutTheProvisionerRequiresAnotherClass() {
    List<Source> files = withClass("kubernetes.io/rbd");
    assertThatThrownBy(() -> Modernizer.modernize(files, Runs.target("1.31")))
        .isInstanceOf(UnusableManifest.class)
        .hasMessageContaining("kubernetes.io/rbd, which Kubernetes 1.31 removed")
        .hasMessageContaining("--storage-class NAME");
  }

  private static List<Source> withClass(String provisioner) {
    return List.of(
        new Source(
            "class.yaml",
            "apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: fast}\nprovisioner: "
                + provisioner
                + "\n"),
        new Source("set.yaml", set("mine: \"1\"")));
  }

  @ParameterizedTest
  @CsvSource({"kubernetes.io/glusterfs,1.25", "kubernetes.io/rbd,1.30", "ebs.csi.aws.com,1.34"})
  void aClassThatTheClusterProvisionsStays(String provisioner, String kubernetes) {
    List<Source> files = withClass(provisioner);
    Result result = Modernizer.modernize(files, Runs.target(kubernetes));
    assertThat(result.files().getFirst().text()).isEqualTo(files.getFirst().text());
  }

  @Test
  void theReportSaysHowToApplyTheChangesToARunningSet() {
    assertThat(Runs.notes(Runs.of(set("mine: \"1\""), Runs.storageClass("ssd"))))
        .contains("kubectl delete statefulset db --cascade=orphan");
    assertThat(Runs.notes(Runs.of(SET.substring(0, SET.indexOf("  volumeClaim")))))
        .contains("kubectl apply changes it in place");
  }
}
