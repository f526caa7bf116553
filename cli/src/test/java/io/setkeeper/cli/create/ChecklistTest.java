package io.setkeeper.cli.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.InProcess;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.status.backup.LastRehearsal;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.kubernetes.ApiResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What {@code create} chooses for a cluster, and what {@code check} says about it. */
class ChecklistTest {
  private static final String CREATE =
      "setkeeper create shop -n shop --sidecar-image " + FakeCloud.SIDECAR + " ";
  private static final String BACKUP = "--backup s3:s3.example.org/shop ";
  private static final String CHECK = "setkeeper check shop -n shop --context prod";

  @AutoClose private final FakeCloud cloud;

  ChecklistTest(@TempDir Path directory) {
    cloud = new FakeCloud(directory);
    cloud.store(InProcess.run("admission-policy").out());
  }

  private Run create(String options) throws IOException {
    return cloud.type(CREATE + BACKUP + "--context prod " + options).succeeded();
  }

  private void apply() {
    cloud.apply("shop/private");
    cloud.apply("shop");
  }

  private String said(String item) throws IOException {
    JsonNode entry = Objects.requireNonNull(cloud.checklist("shop").get(item));
    return "%s: %s\n%s"
        .formatted(
            Json.text(entry, "state"), Json.text(entry, "problem"), Json.text(entry, "remedy"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--no-maintenance", "--shards 1"})
  void thePrintedCommandsMeetTheItemsOfASetThatWasWrittenWithoutTheCluster(String option)
      throws IOException {
    cloud.eks().prometheus("observability").nodes("n%d", "4", "16Gi", "18Gi", "a", "b", "c");
    Json.with(cloud.node(1), "status", "nodeInfo").put("kernelVersion", "7.0.0-30-generic");
    cloud.type(CREATE + BACKUP + option).succeeded();
    cloud.apply("shop/private");
    assertThat(cloud.items("shop", "unmet"))
        .contains(
            "backup-space", "kernel", "monitoring", "spreading", "storage-class", "volume-growth");

    String printed = cloud.type(CHECK).succeeded().out();
    assertThat(printed).containsOnlyOnce("no default StorageClass");
    cloud.store(Printed.command(printed, "echo").split("'", -1)[1]);
    for (String command : Printed.commands(printed, "setkeeper modernize")) {
      assertThat(command).contains("--context prod");
      cloud.type(command).succeeded();
    }

    assertThat(cloud.items("shop", "unmet")).isEmpty();
    assertThat(cloud.path("shop/monitoring.yaml"))
        .content()
        .contains("release: stack", "observability");
    assertThat(cloud.path("shop/restore-test.yaml"))
        .content()
        .contains("glibc.pthread.rseq=1", "claimName: shop-restore-test");
  }

  @Test
  void aShardedClusterMeetsTheChecklistOnSmallDisksAndANewKernel() throws IOException {
    cloud.eks().prometheus("monitoring").nodes("n%d", "4", "16Gi", "18Gi", "a", "b", "c");
    Json.with(cloud.node(0), "status", "nodeInfo").put("kernelVersion", "6.19.2");

    Run created = create("--shards 2");
    apply();

    assertThat(created.err()).isEmpty();
    assertThat(created.out()).contains("--restore-test-volume 30Gi: a node has only 18Gi of disk");
    assertThat(cloud.items("shop", "unmet")).isEmpty();
    assertThat(cloud.type(CHECK).out()).containsOnlyOnce("Production checklist");
  }

  @Test
  void optionsTakePrecedenceOverTheCluster() throws IOException {
    cloud.eks().prometheus("monitoring").nodes("n%d", "4", "16Gi", "18Gi", "a", "b", "c");

    Run created =
        create("--storage-class gp2 --spread preferred --no-monitoring --restore-test-volume none");

    assertThat(created.out()).doesNotContain("Chosen for");
    assertThat(created.err())
        .contains(
            "gp2 does not allow volume expansion",
            "kubectl patch storageclass gp2",
            "only preferred",
            "no PodMonitor",
            "only 18Gi");
  }

  @Test
  void aDefaultClassThatBindsAtOnceGivesWayToTheUsualSsd() throws IOException {
    cloud
        .gke()
        .makeDefault(cloud.api.objects().get("/apis/storage.k8s.io/v1/storageclasses/standard"));

    assertThat(create("").out())
        .contains("--storage-class standard-rwo: the default, standard, binds at once");
  }

  @Test
  void aUserWhoMayNotAddAClassKeepsTheDefault() throws IOException {
    cloud.eks().makeDefault(cloud.api.objects().get("/apis/storage.k8s.io/v1/storageclasses/gp2"));
    cloud.api.with("create selfsubjectaccessreviews", "{\"status\": {\"allowed\": false}}");

    assertThat(create("").out()).doesNotContain("storageclass.yaml", "--storage-class");
  }

  @Test
  void spreadingIsNotRequiredIfUnevenZonesWouldLeaveAPodPending() throws IOException {
    cloud.gke().nodes("n%d", "4", "16Gi", "100Gi", "a", "a", "a", "b", "c");

    assertThat(create("--replicas 5").out()).doesNotContain("--spread required:");
  }

  @Test
  void jsonListsOnlyUnmetItemsUnlessAllAreAskedFor() throws IOException {
    cloud.gke();
    create("");

    assertThat(
            Json.MAPPER.readTree(cloud.type(CHECK + " -o json").out()).findValuesAsString("state"))
        .containsOnly("unmet");
  }

  @Test
  void aClassWithoutItsDriverIsNotChosen() throws IOException {
    cloud.eks().drivers("efs.csi.aws.com");
    cloud.storageClass("efs", "efs.csi.aws.com", "");
    cloud.storageClass("gp3", "ebs.csi.aws.com", "gp3");

    assertThat(create("").err())
        .containsOnlyOnce("no default StorageClass")
        .contains("aws-ebs-csi-driver");
  }

  @Test
  void aRunningSetChangesItsClassByAnOperation() throws IOException {
    cloud.aks();
    create("--storage-class azurefile-csi");
    apply();

    assertThat(said("storage-class"))
        .contains(
            "shared file system",
            "setkeeper resize statefulset/shop --new-volumes --storage-class default -n shop");
  }

  @Test
  void onAutopilotTheRestoreTestGetsAVolume() throws IOException {
    cloud.gke().nodes("gk3-prod-%d", "4", "16Gi", "100Gi", "a");

    assertThat(create("").out())
        .contains("--restore-test-volume 30Gi: GKE Autopilot")
        .doesNotContain("--spread");
  }

  @Test
  void nodesCountOnlyForPodsThatTolerateThem() throws IOException {
    cloud.gke();
    Json.list(Json.with(cloud.node(2), "spec"), "taints")
        .addObject()
        .put("key", "gpu")
        .put("effect", "NoSchedule");

    Run created = create("");
    assertThat(created.out()).doesNotContain("--spread");
    assertThat(created.err()).contains("3 pods have only 2 nodes in 2 zones");

    Path file = cloud.path("shop/statefulset.yaml");
    Files.writeString(
        file,
        Files.readString(file)
            .replace(
                "\n      containers:",
                "\n      tolerations: [{key: gpu, operator: Exists}]\n      containers:"));
    assertThat(said("zones")).startsWith("met: 3 nodes in 3 zones");
  }

  @Test
  void otherPodsTakeRoomUntilTheyFinishButTheSetsOwnDoNot() throws IOException {
    cloud.eks();
    create("");
    apply();
    cloud.pod("shop", "shop-0", 0, "6Gi");
    ObjectNode other = cloud.pod("web", "shop-0", 1, "6Gi");
    assertThat(said("room"))
        .startsWith(
            "unmet: shop-2 requests 600m of CPU, 2.6Gi of memory, 2.0Gi of disk, but the best node has 924Mi of memory free");

    Json.with(other, "status").put("phase", "Succeeded");
    assertThat(said("room")).startsWith("met");
  }

  @Test
  void membersThatShareANodeAreSpreadBeforeThatIsRequired() throws IOException {
    cloud.gke();
    create("--spread preferred");
    apply();
    cloud.pod("shop", "shop-0", 0, "1Gi");
    cloud.pod("shop", "shop-1", 0, "1Gi");

    assertThat(said("spreading"))
        .containsSubsequence("setkeeper spread statefulset/shop -n shop", "--spread required");
  }

  @ParameterizedTest
  @CsvSource({"'', met: passed", "shop.orders differs, unmet: failed: shop.orders differs"})
  void theRestoreTestIsThatOfThePodsReport(String fault, String expected) throws IOException {
    cloud.gke();
    create("");
    assertThat(said("restore-test")).startsWith("unknown: not applied yet");
    apply();
    Instant now = Instant.parse("2027-01-01T00:00:00Z");
    BackupReport report =
        new BackupReport(
            now,
            List.of(),
            Optional.of(now),
            Optional.of(new RestoreTestResult(now, Duration.ZERO, fault)),
            "");
    Json.with(cloud.pod("shop", "shop-1", 0, "1Gi"), "metadata", "annotations")
        .put(Annotations.BACKUP_REPORT, report.json());

    assertThat(said("restore-test")).startsWith(expected);
  }

  @Test
  void whatMayNotBeReadIsUnknown() throws IOException {
    cloud.eks().prometheus("monitoring");
    Stream.of("list nodes", "list storageclasses", "list pods", "get validatingadmissionpolicies")
        .forEach(cloud.api::forbidding);
    cloud.api.forbidding("GET /apis/monitoring.coreos.com/v1/prometheuses", "forbidden");

    create("--max-storage 1Ti");
    apply();

    assertThat(cloud.items("shop", "unmet")).isEmpty();
    assertThat(cloud.items("shop", "unknown"))
        .containsExactly(
            "admission-policy",
            "backup-space",
            "kernel",
            "monitoring",
            "restore-test",
            "room",
            "spreading",
            "storage-class");
  }

  @Test
  void aServerWithoutNodesAndStorageClassesDecidesNothing() throws IOException {
    Stream.of("/api/v1/nodes", "/apis/storage.k8s.io/v1/csidrivers")
        .forEach(it -> cloud.api.with("GET " + it, ApiResponse.NOT_FOUND));

    assertThat(create("").out()).doesNotContain("Chosen for");

    assertThat(cloud.items("shop", "unknown")).contains("room", "spreading");
    assertThat(said("storage-class")).startsWith("unmet").contains("no default StorageClass");
  }

  @Test
  void monitoringIsUnmetWithoutAPrometheusThatSelectsIt() throws IOException {
    cloud.gke();
    assertThat(create("").err()).contains("no Prometheus Operator, and the metrics port is closed");

    cloud.type("setkeeper modernize --in-place --monitoring " + cloud.path("shop")).succeeded();
    assertThat(said("monitoring")).startsWith("unknown");
    cloud.prometheus("monitoring");
    assertThat(said("monitoring")).startsWith("unmet: no Prometheus selects the PodMonitor shop");
  }

  @Test
  void aSecondSetSharesTheAlertsAndTheStorageClass() throws IOException {
    cloud.eks().prometheus("monitoring");
    create("");
    apply();

    cloud.type(CREATE.replaceFirst("shop", "blog") + BACKUP + "--context prod").succeeded();

    assertThat(cloud.path("blog").toFile().list())
        .contains("monitoring.yaml")
        .doesNotContain("monitoring-shared.yaml", "storageclass.yaml");
    assertThat(cloud.items("blog", "unmet")).isEmpty();
  }

  @Test
  void unmetItemsAreWarningsAndTheirOperationsAreValidCommands() throws IOException {
    cloud.gke();
    Files.createDirectory(cloud.path("shop"));
    String base = Files.readString(Path.of("../deploy/manifests/statefulset.yaml"));
    Files.writeString(cloud.path("shop/set.yaml"), base.replace("replicas: 3", "replicas: 1"));
    cloud.store(
        base.replaceFirst("(?m)^metadata:", "$0\n  namespace: shop")
            .replace("replicas: 3", "replicas: 1"));

    assertThat(cloud.items("shop", "unmet"))
        .contains(
            "application-user",
            "authentication",
            "backups",
            "disruption-budget",
            "members",
            "network-policy",
            "tls");
    assertThat(cloud.checklist("shop").values())
        .allMatch(it ->
            Json.text(it, "severity")
                .equals(Json.text(it, "state").equals("unmet") ? "warning" : "note"));
    String printed = cloud.type(CHECK).succeeded().out();
    assertThat(Printed.commands(printed, "setkeeper "))
        .anyMatch(it -> it.startsWith("setkeeper scale"))
        .anyMatch(it -> it.startsWith("setkeeper auth on"))
        .allSatisfy(it -> assertThat(cloud.type(it + " --help").err()).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "3, '', met: passed 3d ago",
    "91, '', unmet: passed 91d ago",
    "3, crash, unmet: failed 3d ago (crash)"
  })
  void onlyARecentRehearsalThatHasPassedCounts(int days, String failed, String expected)
      throws IOException {
    cloud.eks().nodes("n%d", "4", "16Gi", "200Gi", "a", "b", "c");
    create("");
    apply();
    assertThat(said("rehearsal"))
        .startsWith("unmet: none is recorded\nsetkeeper rehearse statefulset/shop");
    LastRehearsal last =
        new LastRehearsal(
            Instant.now().minus(Duration.ofDays(days)),
            failed.isEmpty() ? List.of() : List.of(failed),
            List.of(),
            Optional.empty());
    ObjectNode lease = Meta.create("coordination.k8s.io/v1", "Lease", "shop", "shop-rehearsal");
    Json.with(lease, "metadata", "annotations")
        .put(Annotations.LAST_REHEARSAL, last.json().put("format", 1).toString());
    cloud.store(lease.toString());

    assertThat(said("rehearsal")).startsWith(expected);
  }
}
