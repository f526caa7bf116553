package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.setkeeper.testkit.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.junit.jupiter.api.io.TempDir;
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

  private final String snapshotClass = "late-" + UUID.randomUUID();
  private TestSet set;
  private Cli setkeeper;
  private long copied;

  @BeforeAll
  void aSetAsksForSnapshots(@TempDir Path folder) throws IOException {
    set = BackedUp.applied("snapshot", folder, this::withSnapshots);
    String rights =
        Files.readString(
                set.target().checkout().resolve("deploy/overlays/backup-snapshots/access.yaml"))
            .replace("namespace: default", "namespace: " + set.namespace());
    set.client().resourceList(rights).items().forEach(set::apply);
    setkeeper = Setkeeper.of(set);
    set.awaitWhole(3, 3);
  }

  private void withSnapshots(StatefulSet statefulSet) {
    PersistentVolumeClaim claim = statefulSet.getSpec().getVolumeClaimTemplates().getFirst();
    claim.getMetadata().getAnnotations().remove("volume.beta.kubernetes.io/storage-class");
    claim.getSpec().setStorageClassName("snapshots");
    List<EnvVar> variables =
        statefulSet.getSpec().getTemplate().getSpec().getContainers().getLast().getEnv();
    variables.removeIf(variable -> variable.getName().equals("SETKEEPER_BACKUP_EVERY"));
    variables.add(new EnvVar("SETKEEPER_BACKUP_EVERY", "1m", null));
    variables.add(new EnvVar("SETKEEPER_BACKUP_SNAPSHOT_CLASS", snapshotClass, null));
  }

  @AfterAll
  void end() {
    if (set != null) {
      set.client().resource(snapshotClass(1)).delete();
      set.close();
    }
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
                .formatted(API, snapshotClass, readyAfterSeconds),
            GenericKubernetesResource.class);
  }

  private Optional<Pod> savingPod() {
    return set.findPod(NAME);
  }

  /** The UIDs of the snapshot, its claim and its pod, as far as they exist. */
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
    TestSet.patiently("a copy").until(() -> BackedUp.report(set).has("copied"));

    assertThat(Setkeeper.status(setkeeper).at("/backup/snapshotFault").asString())
        .contains(snapshotClass, "not found");
    assertThat(setkeeper.run("status").out()).contains("The VolumeSnapshot has failed");
    TestSet.patiently("an Event")
        .until(
            () ->
                set.client().v1().events().inNamespace(set.namespace()).list().getItems().stream()
                    .anyMatch(event -> "BackupSnapshotFailed".equals(event.getReason())));
  }

  @Test
  @Order(2)
  void withTheClassAPodSavesAndProvesTheSnapshotAndNothingIsLeft() throws IOException {
    try (ProxiedClient live = ProxiedClient.of(setkeeper, "connect")) {
      orders(live).insertOne(new Document("_id", "before the snapshot"));
    }
    set.client().resource(snapshotClass(1)).create();
    Pod saving =
        TestSet.patiently("the pod").until(this::savingPod, Optional::isPresent).orElseThrow();
    List<String> objects = objects();
    long begun = Instant.parse(saving.getMetadata().getCreationTimestamp()).getEpochSecond();

    JsonNode report =
        TestSet.patiently("its proof")
            .until(() -> BackedUp.report(set), it -> it.at("/proof/ended").asLong(0) >= begun);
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
    assertThat(BackedUp.report(set).has("snapshotFault")).as(log).isFalse();
  }

  private String memberLog(Pod saving) {
    return set.client()
        .pods()
        .inNamespace(set.namespace())
        .withName(saving.getMetadata().getOwnerReferences().getFirst().getName())
        .inContainer("backup")
        .getLog();
  }

  private static MongoCollection<Document> orders(ProxiedClient of) {
    return of.client().getDatabase("shop").getCollection("orders");
  }

  @Test
  @Order(3)
  void thatCopyIsRestoredWithoutTheRightsForSnapshots() throws IOException {
    // The next snapshot stays for the last test.
    set.client().resource(snapshotClass(3600)).update();

    try (ProxiedClient past =
        ProxiedClient.of(setkeeper, "at", Instant.ofEpochSecond(copied + 1).toString())) {
      String namespace = past.said().replaceFirst("(?s).*?namespace/(\\S+) .*", "$1");

      assertThat(orders(past).countDocuments()).isOne();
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
