package io.setkeeper.cli.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.InProcess;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveChecksTest {
  private static final String CORE = "GET /api/v1/namespaces/shop/";
  private static final String POD =
      """
      {"metadata": {"name": "shop-0", "namespace": "shop"}, "spec": {"containers": [
        {"name": "mongo", "image": "mongo:8.0",
         "command": ["mongod", "--replSet=shop", "--tlsMode=requireTLS", "--keyFile=/key", "FLAG"]}]}}
      """;

  @AutoClose private final FakeApi api;
  @TempDir private Path directory = Path.of("");

  LiveChecksTest() throws IOException {
    api = new FakeApi().with("GET /version", "{\"major\": \"1\", \"minor\": \"34\"}");
  }

  @Test
  void createRefusesTheNamesOfAnApplicationAndOfItsIngress() throws IOException {
    api.with(CORE + "services/shop", "{}")
        .with(CORE + "secrets/shop-tls", "{}")
        .with("GET /apis/cert-manager.io/v1/namespaces/shop/certificates/shop-tls", "{}");

    Run refused = run("create", "shop", "--cert-manager", "-o", files());

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err())
        .contains("Service shop", "Secret shop-tls", "Certificate shop-tls", "shop-db");
    assertThat(Path.of(files())).doesNotExist();
  }

  @Test
  void noServicesAreWrittenWhileARunningPodTakesClientsWithoutCredentials() throws IOException {
    api.forbidding(CORE + "secrets/shop-auth", "forbidden");
    run("create", "shop", "-o", files()).succeeded();
    api.with(
        "GET /apis/apps/v1/namespaces/shop/statefulsets/shop",
        """
        {"metadata": {"name": "shop", "namespace": "shop"}, "spec": {"template": %s}}
        """
            .formatted(POD.replace("FLAG", "--auth")));

    Run refused = openWhileAPodHas("--transitionToAuth");

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err())
        .contains("the pod shop-0 in context prod does not enforce authentication");
    assertThat(refused.out()).isEmpty();
    assertThat(openWhileAPodHas("--auth").out()).contains("shop-0-external");
  }

  @Test
  void createAdaptsThePodsToOpenShiftAndToANewKernel() throws IOException {
    api.with("GET /apis/security.openshift.io/v1", "{}")
        .with(
            "GET /api/v1/nodes",
            """
            {"items": [{"status": {"nodeInfo": {"kernelVersion": "7.0.0-30-generic"}}}]}
            """);

    run("create", "shop", "-o", files()).succeeded();

    assertThat(Path.of(files(), "statefulset.yaml"))
        .content()
        .contains("GLIBC_TUNABLES", "glibc.pthread.rseq=1", "image: docker.io/library/mongo:")
        .doesNotContain("runAsUser", "fsGroup:");
  }

  @Test
  void aClusterWithoutADefaultClassIsReportedUntilEveryVolumeNamesOne() throws IOException {
    String classes = "GET /apis/storage.k8s.io/v1/storageclasses";
    String warning = "no default StorageClass";
    api.with(classes, "{\"items\": [{\"metadata\": {\"name\": \"gp2\"}}]}");

    assertThat(
            run("create", "shop", "--backup=s3:s3.example.org/b", "-o", files()).succeeded().err())
        .contains(warning, "available: gp2");
    assertThat(run("modernize", files()).err()).contains(warning).doesNotContain("manifests suit");

    run("modernize", "--in-place", files(), "--storage-class=gp2").succeeded();
    Run withWorkVolume = run("modernize", files(), "--backup-work-volume=5Gi").succeeded();
    assertThat(withWorkVolume.err()).doesNotContain(warning);
    assertThat(withWorkVolume.out().lines())
        .filteredOn(it -> it.contains("storageClassName: gp2"))
        .hasSize(2);
  }

  @Test
  void aWorkVolumeThatCanLandInAnotherZoneOrLeakIsReported() throws IOException {
    String zone = "another zone";
    String leak = "leaves its work volume behind";
    api.with(
        "GET /apis/storage.k8s.io/v1/storageclasses",
        """
        {"items": [
          {"metadata": {"name": "kept", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
           "volumeBindingMode": "Immediate", "reclaimPolicy": "Retain"},
          {"metadata": {"name": "late"}, "volumeBindingMode": "WaitForFirstConsumer", "reclaimPolicy": "Delete"}]}
        """);
    Run inOneZone =
        run(
            "create",
            "shop",
            "--backup-work-volume=150Gi",
            "--backup=s3:s3.example.org/b",
            "-o",
            files());
    assertThat(inOneZone.succeeded().err()).contains(leak).doesNotContain(zone);
    api.with(
        "GET /api/v1/nodes",
        """
        {"items": [{"metadata": {"labels": {"topology.kubernetes.io/zone": "a"}}},
          {"metadata": {"labels": {"topology.kubernetes.io/zone": "b"}}}]}
        """);

    assertThat(run("modernize", files()).err()).contains(zone, leak);
    assertThat(
            run("modernize", files(), "--storage-class=late", "--backup-work-volume=200Gi").err())
        .doesNotContain(zone, leak);
    assertThat(run("modernize", files(), "--backup-work-volume=none").err())
        .doesNotContain(zone, leak);
  }

  @Test
  void shortImageNamesAreReportedOnCrioAndPlainLoadBalancersOnAws() throws IOException {
    Run elsewhere =
        run(
            "create",
            "shop",
            "--mongodb-image=mongo:8.0.23",
            "--member-names=shop-{ordinal}.example.org:27017",
            "-o",
            files());
    assertThat(elsewhere.succeeded().err()).doesNotContain("CRI-O", "nlb-target-type");
    api.with(
        "GET /api/v1/nodes",
        """
        {"items": [{"spec": {"providerID": "aws:///a/i-1"},
          "status": {"nodeInfo": {"containerRuntimeVersion": "cri-o://1.34.0"}}}]}
        """);

    assertThat(run("modernize", files()).err())
        .contains("without a registry: mongo:8.0.23 [short-image-name]", "nlb-target-type: ip");
  }

  @Test
  void requiredSpreadingIsReportedUntilThereAreEnoughNodesAndZones() throws IOException {
    nodesIn("a", "b");
    assertThat(run("create", "shop", "--spread=required", "-o", files()).succeeded().err())
        .contains("needs 3 nodes, but the cluster has 2");
    assertThat(run("modernize", files(), "--spread=preferred").err()).doesNotContain("[spreading]");

    nodesIn("a", "b", "b");
    assertThat(run("modernize", files()).err()).contains("needs 3 zones", "[spreading]");

    nodesIn("a", "b", "c");
    assertThat(run("modernize", files()).err()).doesNotContain("[spreading]");
  }

  private void nodesIn(String... zones) {
    api.with(
        "GET /api/v1/nodes",
        Stream.of(zones)
            .map(
                "{\"metadata\": {\"labels\": {\"topology.kubernetes.io/zone\": \"%s\"}}}"
                    ::formatted)
            .collect(Collectors.joining(",", "{\"items\": [", "]}")));
  }

  @Test
  void aSingleMemberIsAdvisedToAddBackupsThatPauseItsWrites() throws IOException {
    assertThat(run("create", "shop", "--replicas=1", "-o", files()).out())
        .contains("--backup REPOSITORY --backup-pause-writes");
  }

  private Run openWhileAPodHas(String flag) throws IOException {
    api.with(CORE + "pods", "{\"items\": [%s]}".formatted(POD.replace("FLAG", flag)));
    return run("modernize", "--external=shop-{ordinal}.example.org:27017", files());
  }

  private String files() {
    return directory.resolve("shop").toString();
  }

  private Run run(String... given) throws IOException {
    List<String> words = new ArrayList<>(List.of(given));
    words.addAll(
        List.of(
            "--sidecar-image=example.org/a/keeper:1", "--kubeconfig=" + api.kubeconfig(directory)));
    return InProcess.run(words);
  }
}
