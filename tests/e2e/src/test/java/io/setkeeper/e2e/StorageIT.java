package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The features that depend on a set's volumes, once each on a set from {@code create}. {@link
 * SnapshotIT}, {@link ResizeIT} and {@link UnattendedIT} add writers, interruptions and failures.
 */
@Tag("cluster")
@Needs({Need.RESTIC, Need.S3})
@ClusterNeeds({ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.BACKUPS, ClusterNeeds.Thing.NODE})
@Order(0)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StorageIT {
  private static final Document ORDER = new Document("_id", "order");

  private Bucket bucket;
  private ReferenceSet shop;
  private TestSet set;
  private Cli setkeeper;

  @BeforeAll
  void create(@TempDir Path directory) throws IOException {
    Target target = Target.fromProperties();
    bucket = new Bucket(target.node().orElseThrow(), directory);
    shop = ReferenceSet.of(TestSet.in(target, "storage", "shop"));
    set = shop.members();
    setkeeper = set.cli();
    Path files = directory.resolve("shop");
    setkeeper.ok(
        "create",
        "shop",
        "--sidecar-image=" + target.keeperImage(),
        "--mongodb-image=" + target.mongodImage(),
        "--cpu=50m",
        "--memory=1Gi",
        "--storage=1Gi",
        "--storage-class=snapshots",
        "--backup=" + bucket.addressInCluster(),
        "--backup-snapshots=snapshots",
        "--max-storage=4Gi",
        "--auto-rebuild",
        "--maintenance-schedule=0 0 1 * *",
        "--output-dir=" + files);
    bucket.addKeysTo(files.resolve("private/secrets.yaml"));
    set.kubectl().ok("create", "-f", files.resolve("private/secrets.yaml").toString());
    set.kubectl().ok("apply", "-f", files.toString());
    awaitHealthy();
    shop.database("shop").getCollection("orders").insertOne(ORDER);
  }

  @BeforeEach
  void awaitHealthy() {
    setkeeper.ok("status", "--wait", "--timeout=10m");
  }

  @AfterAll
  void remove() {
    try (Bucket _ = bucket;
        TestSet _ = set) {
      System.out.println(setkeeper.run("history").all());
    }
  }

  /** The set has formed under the policy, and the later tests change it under the policy. */
  @Test
  @Order(0)
  @ClusterNeeds(ClusterNeeds.Thing.ADMISSION_POLICY)
  void theSidecarsTokenCanChangeNoImageAndNoForeignLabelOrAnnotation() {
    String own = set.name() + "-1";
    String status = "{'metadata': {'annotations': {'setkeeper.io/reason': 'a test'}}}";
    try (SidecarToken token = SidecarToken.of(set, own)) {
      assertThat(token.patch(own, status)).isEqualTo(SidecarToken.ADMITTED);
      assertThat(token.patch(set.name() + "-0", status)).contains("only its own pod");
      assertThat(token.patch(own, "{'spec': {'containers': [{'name': 'mongo', 'image': 'x'}]}}"))
          .contains("may not change the spec");
      assertThat(token.patch(own, "{'metadata': {'labels': {'app': 'web'}}}"))
          .contains("labels or annotations: app");
      assertThat(
              token.patch(own, "{'metadata': {'labels': {'app': 'web'}, 'managedFields': [{}]}}"))
          .contains("labels or annotations: app");
      assertThat(token.patch(own, "{'metadata': {'labels': {'app.kubernetes.io/name': null}}}"))
          .contains("labels or annotations: app.kubernetes.io/name");
      assertThat(token.patch(own, status.replace("reason", "paused")))
          .contains("labels or annotations: setkeeper.io/paused");
      assertThat(token.patch(own, "{'metadata': {'finalizers': ['example.org/stay']}}"))
          .contains("may not change finalizers");
      assertThat(
              token.create(
                  new ConfigMapBuilder().withNewMetadata().withName("web").endMetadata().build()))
          .contains("only the ConfigMap and the Lease " + set.name() + "-setkeeper");
    }
  }

  /** Admission comes before the check for an existing name, so a running backup does no harm. */
  @Test
  @Order(0)
  @ClusterNeeds(ClusterNeeds.Thing.ADMISSION_POLICY)
  void theSidecarsTokenCanStartNoPodWithAnotherImageSecretOrServiceAccount() {
    try (SidecarToken token = SidecarToken.of(set, set.name() + "-1")) {
      Pod image = token.snapshotPod().build();
      image.getSpec().getContainers().getFirst().setImage("other");
      Pod secret = token.snapshotPod().build();
      secret
          .getSpec()
          .getVolumes()
          .add(
              new VolumeBuilder()
                  .withName("ca")
                  .withNewSecret()
                  .withSecretName(set.name() + "-ca")
                  .endSecret()
                  .build());
      Pod account = token.snapshotPod().build();
      account.getSpec().setServiceAccountName(set.name() + "-maintain");
      Pod named = token.snapshotPod().editMetadata().withName("web").endMetadata().build();

      assertThat(token.create(token.snapshotPod().build()))
          .containsAnyOf(SidecarToken.ADMITTED, "already exists");
      assertThat(token.create(image)).contains("must have the image");
      assertThat(token.create(secret)).contains("only the volumes of the member's pod");
      assertThat(token.create(account)).contains("must have the ServiceAccount");
      assertThat(token.create(named)).contains("may create and delete only");
    }
  }

  @Test
  @Order(1)
  void aBaseBackupComesFromAVolumeSnapshotAndPassesItsRestoreTestBeforeAnUpgradeIsFinished() {
    TestSet.patiently("the first base backup").until(() -> set.backups().report().has("copied"));

    lowerTheFeatureCompatibilityVersion();

    assertThat(setkeeper.ok("upgrade", "--finish", "--backup-first"))
        .containsSubsequence("found identical data", "with all its features");

    var report = set.backups().report();
    assertThat(report.has("snapshotFault")).as("%s", report).isFalse();
    assertThat(set.pods())
        .map(pod -> set.client().pods().resource(pod).inContainer("backup").getLog())
        .anyMatch(log -> log.matches("(?s).*The snapshot's pod: .*identical data.*"));
  }

  /** Leaves the set as an upgrade does before its last step. */
  private void lowerTheFeatureCompatibilityVersion() {
    List<Integer> version =
        set.runOnPrimary(new Document("buildInfo", 1)).getList("versionArray", Integer.class);
    int former = version.get(1) == 0 ? version.getFirst() - 1 : version.getFirst();
    set.runOnPrimary(
        new Document("setFeatureCompatibilityVersion", former + ".0").append("confirm", true));
  }

  @Test
  @Order(2)
  void theMembersMoveToVolumesOfAnotherClassWithTheirDataAndTheirIds() {
    Map<String, Integer> ids = set.ids();

    moveToSizedVolumes();

    assertThat(set.pvcs())
        .filteredOn(it -> it.getMetadata().getName().startsWith("data-shop-"))
        .map(it -> it.getSpec().getStorageClassName())
        .containsExactly("sized", "sized", "sized");
    assertThat(set.ids()).isEqualTo(ids);
    assertThat(shop.database("shop").getCollection("orders").find()).containsExactly(ORDER);
  }

  private void moveToSizedVolumes() {
    setkeeper.ok("resize", "--new-volumes", "--storage-class=sized");
  }

  @Test
  @Order(3)
  void maintainExpandsAllVolumesWhenOneIsNearlyFull() {
    moveToSizedVolumes();
    String pod = set.primary();
    Document disk = shop.database("shop").runCommand(new Document("dbStats", 1));
    long missing = (long) (0.85 * disk.getDouble("fsTotalSize") - disk.getDouble("fsUsedSize"));
    Path filler = ContainerProcess.of(set.pod(pod), "mongo").file("/data/db/filler");
    Run.ok(List.of("fallocate", "--length=" + missing, filler.toString()));

    maintainUntil("VolumeExpanded");

    TestSet.patiently("larger volumes")
        .until(
            () -> set.ids().keySet().stream().allMatch(it -> new Volumes(set).exceeds(it, "1Gi")));
  }

  /** Runs {@code maintain} as often as it takes, as the CronJob would. */
  private void maintainUntil(String event) {
    TestSet.patiently("the Event " + event)
        .pollInterval(Duration.ofSeconds(10))
        .pollDelay(Duration.ZERO)
        .until(() -> {
          System.out.println(setkeeper.ok("maintain"));
          return !shop.events(event).isEmpty();
        });
  }
}
