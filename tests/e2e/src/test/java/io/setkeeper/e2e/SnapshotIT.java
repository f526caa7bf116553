package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/**
 * The test of backups from VolumeSnapshots. At first, the set names a VolumeSnapshotClass that does
 * not exist. Then somebody creates it.
 */
@Tag("long")
@Tag("cluster")
@ClusterNeeds({ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.BACKUPS, ClusterNeeds.Thing.NODE})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SnapshotIT {
  private static final String API = "snapshot.storage.k8s.io/v1";
  private static final String NAME = "mongo-snapshot";

  private static final String SNAPSHOT_CLASS = "late-" + UUID.randomUUID();

  @RegisterExtension
  private static final TestSet set =
      TestSet.inNamespace("snapshot").backups().changing(SnapshotIT::withSnapshots).build();

  private final Cli setkeeper = set.clusterCli();
  private long copied;

  @BeforeAll
  void aSetAsksForSnapshots() throws IOException {

    String permissions =
        Files.readString(
                set.target().checkout().resolve("deploy/overlays/backup-snapshots/access.yaml"))
            .replace("namespace: default", "namespace: " + set.namespace());
    set.client().resourceList(permissions).items().forEach(set::apply);
    set.awaitWhole(3, 3);
  }

  private static void withSnapshots(StatefulSet statefulSet) {
    PersistentVolumeClaim pvc = statefulSet.getSpec().getVolumeClaimTemplates().getFirst();
    pvc.getMetadata().getAnnotations().remove("volume.beta.kubernetes.io/storage-class");
    pvc.getSpec().setStorageClassName("snapshots");
    List<EnvVar> variables =
        statefulSet.getSpec().getTemplate().getSpec().getContainers().getLast().getEnv();
    variables.removeIf(variable -> variable.getName().equals("SETKEEPER_BACKUP_EVERY"));
    variables.add(new EnvVar("SETKEEPER_BACKUP_EVERY", "1m", null));
    variables.add(new EnvVar("SETKEEPER_BACKUP_SNAPSHOT_CLASS", SNAPSHOT_CLASS, null));
  }

  @AfterAll
  void end() {
    set.client().resource(snapshotClass(1)).delete();
  }

  private GenericKubernetesResource snapshotClass(int readyAfterSeconds) {
    return set.client()
        .getKubernetesSerialization()
        .unmarshal(
            """
            apiVersion: %s
            kind: VolumeSnapshotClass
            metadata: {name: %s}
            driver: e2e.setkeeper/folder
            deletionPolicy: Delete
            parameters: {readyAfterSeconds: "%d"}
            """
                .formatted(API, SNAPSHOT_CLASS, readyAfterSeconds),
            GenericKubernetesResource.class);
  }

  private Optional<Pod> savingPod() {
    return set.findPod(NAME);
  }

  /** The UIDs of the snapshot, its PVC and its pod, as far as they exist. */
  private List<String> objects() {
    String namespace = set.namespace();
    return Stream.<HasMetadata>of(
            set.client()
                .genericKubernetesResources(API, "VolumeSnapshot")
                .inNamespace(namespace)
                .withName(NAME)
                .get(),
            set.client().persistentVolumeClaims().inNamespace(namespace).withName(NAME).get(),
            savingPod().orElse(null))
        .filter(Objects::nonNull)
        .map(object -> object.getMetadata().getUid())
        .toList();
  }

  @Test
  @Order(1)
  void withoutTheClassTheFilesAreCopiedAndStatusAndAnEventSayWhy() {
    TestSet.patiently("a copy").until(() -> set.backups().report().has("copied"));

    assertThat(Status.of(setkeeper).at("/backup/snapshotFault").asString())
        .contains(SNAPSHOT_CLASS, "not found");
    assertThat(setkeeper.run("status").out()).contains("The VolumeSnapshot has failed");
    TestSet.patiently("an Event")
        .until(() ->
            set.events().stream()
                .anyMatch(event -> "BackupSnapshotFailed".equals(event.getReason())));
  }

  @Test
  @Order(2)
  void withTheClassAPodSavesAndVerifiesTheSnapshotAndNothingIsLeft() throws IOException {
    try (Connected live = Connected.of(setkeeper, "connect")) {
      Orders.of(live.client()).insertOne(new Document("_id", "before the snapshot"));
    }
    try (SocketWatch sockets = new SocketWatch(set)) {
      awaitABackupFromASnapshot();
      // The members of this set have no authentication.
      assertThat(sockets.findings()).allMatch(it -> it.matches(".*/mongo-\\d (27017|8427): .*"));
      sockets.assertWasRefusedBy(".*/%s /data/db/.*".formatted(NAME));
    }
  }

  private void awaitABackupFromASnapshot() throws IOException {
    set.client().resource(snapshotClass(1)).create();
    Pod saving =
        TestSet.patiently("the pod").until(this::savingPod, Optional::isPresent).orElseThrow();
    List<String> objects = objects();
    long begun = Instant.parse(saving.getMetadata().getCreationTimestamp()).getEpochSecond();

    JsonNode report =
        TestSet.patiently("its proof")
            .until(() -> set.backups().report(), it -> it.at("/proof/ended").asLong(0) >= begun);
    TestSet.patiently("the end of the objects")
        .until(() -> objects().stream().noneMatch(objects::contains));

    copied = report.path("copied").asLong();
    String log = memberLog(saving);
    log.lines()
        .filter(line -> line.contains("locked for"))
        .forEach(line -> System.out.println("Figures: " + line));
    assertThat(objects).hasSize(3);
    assertThat(report.at("/proof/fault").asString()).isEmpty();
    assertThat(log).containsPattern("The snapshot's pod: .*identical data");
    assertThat(set.backups().report().has("snapshotFault")).as(log).isFalse();
  }

  private String memberLog(Pod saving) {
    return set.log(saving.getMetadata().getOwnerReferences().getFirst().getName(), "backup");
  }

  @Test
  @Order(3)
  void thatBackupIsRestoredWithoutThePermissionsForSnapshots() throws IOException {
    // The next snapshot stays for the last test.
    set.client().resource(snapshotClass(3600)).update();

    try (Connected past =
        Connected.of(setkeeper, "at", Instant.ofEpochSecond(copied + 1).toString())) {
      String namespace = past.said().replaceFirst("(?s).*?namespace/(\\S+) .*", "$1");

      assertThat(Orders.of(past.client()).countDocuments()).isOne();
      assertThat(set.client().rbac().roles().inNamespace(namespace).list().getItems())
          .extracting(role -> role.getMetadata().getName())
          .containsExactly("mongo-setkeeper");
    }
  }

  @Test
  @Order(4)
  void aSnapshotIsDeletedWithItsStatefulSetAlthoughNoProcessDoesIt() {
    TestSet.patiently("a snapshot that is not ready").until(() -> objects().size() == 1);
    set.client().rbac().roleBindings().inNamespace(set.namespace()).withName(NAME).delete();

    set.statefulSet().delete();

    TestSet.patiently("the end of the snapshot").until(() -> objects().isEmpty());
  }
}
