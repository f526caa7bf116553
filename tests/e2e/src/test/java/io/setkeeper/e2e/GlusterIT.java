package io.setkeeper.e2e;

import static io.setkeeper.e2e.StoragePool.NO_PLUGIN;
import static io.setkeeper.e2e.StoragePool.OURS;
import static io.setkeeper.e2e.StoragePool.PLUGIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.fixture.Images;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The tests of the recipe's three files with a GlusterFS pool behind the StorageClass. Up to 1.25,
 * Kubernetes' own plugin serves the class, and later Setkeeper's provisioner. One test uses a class
 * that the plugin never serves.
 */
@Tag("long")
@Tag("cluster")
@ClusterNeeds(ClusterNeeds.Thing.STORAGE)
@Order(1)
@ResourceLock(StoragePool.LOCK)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GlusterIT {
  private StoragePool pool;
  private TestSet set;

  @BeforeAll
  void apply(@TempDir Path directory) throws IOException {
    pool = StoragePool.start(Target.fromProperties(), directory);
    set = pool.set("gluster", PLUGIN).start();
  }

  @BeforeEach
  void isWhole() {
    set.awaitConverged();
  }

  /** Deletes the PVCs with their namespace. Their volumes and files go, too. */
  @AfterAll
  void end() {
    set.close();
    TestSet.patiently("no volume is left").until(() -> pool.volumes().isEmpty());
    for (int machine = 1; machine <= 3; machine++) {
      awaitNoFiles(machine, "-type", "f");
    }
    pool.close();
  }

  @Test
  void eachMemberHasAVolumeOnAMachineOfItsOwn() {
    haveMachinesOfTheirOwn(pool, set);
  }

  @Test
  void aStorageMachineThatIsCutOffCostsItsMemberAndNoAcknowledgedWrite() throws Exception {
    String primary = set.primary();
    int machine = pool.machineOf(volumeOf(set, primary));
    try (Writer writer = set.startWriter("cut")) {
      pool.cut(machine);
      try {
        TestSet.patiently("another primary")
            .until(() -> set.now().filter(now -> !now.self().equals(primary)).isPresent());
        writer.awaitMore(20);
      } finally {
        pool.join(machine);
      }
      set.awaitWhole(3, 3);
      Writes.assertNoneLost("the storage machine of the primary cut off", writer);
    }
  }

  @Test
  void aServiceThatIsKilledDuringACreationLeavesNoHalfMadeVolume() {
    int before = pool.volumes().size();
    PersistentVolumeClaim pvc = pvc("spare");
    set.apply(pvc);
    TestSet.patiently("a volume in the making").until(() -> pool.volumes().size() > before);
    pool.kill();
    pool.serve();

    TestSet.patiently("the claim gets a volume").until(() -> volume(set, "spare").isPresent());
    assertThat(pool.volumes()).hasSize(before + 1);
    set.client().persistentVolumeClaims().inNamespace("gluster").withName("spare").delete();
    TestSet.patiently("the volume is deleted").until(() -> pool.volumes().size() == before);
  }

  @Test
  void withoutThePluginTheProvisionerAndTheNodeDriverServeTheClass() throws Exception {
    try (TestSet other = pool.set("gluster-csi", NO_PLUGIN).start()) {
      other.awaitConverged();
      haveMachinesOfTheirOwn(pool, other);
      try (Writer writer = other.startWriter("driver")) {
        replaceDriver();
        writer.awaitMore(20);
        other.deleteAndAwaitRecreation(other.primary());
        writer.awaitMore(20);
        assertThat(writer.finish().missing()).isEmpty();
      }
      aDeletedPvcTakesItsFilesWithItAndTheNewOneIsOnAMachineOfItsOwn(other);
    }
    TestSet.patiently("the volumes are deleted").until(() -> pool.volumes().size() == 3);
  }

  private void aDeletedPvcTakesItsFilesWithItAndTheNewOneIsOnAMachineOfItsOwn(TestSet other) {
    String pod = other.primary().equals("mongo-2") ? "mongo-1" : "mongo-2";
    String volume = volumeOf(other, pod);
    int machine = pool.machineOf(volume);
    String directory = pool.directoryOf(volume);
    assertThat(pool.on(machine, "find", directory, "-type", "f")).isNotEmpty();

    other.deletePvcsOf(pod);
    other.deleteAndAwaitRecreation(pod);

    TestSet.patiently("the volume is deleted").until(() -> !pool.volumes().contains(volume));
    awaitNoFiles(machine, "-path", directory + "*");
    haveMachinesOfTheirOwn(pool, other);
  }

  /** A volume leaves the pool's list before its directory, with Gluster's own files, is removed. */
  private void awaitNoFiles(int machine, String test, String value) {
    TestSet.patiently("no files on machine " + machine)
        .untilAsserted(() -> assertThat(pool.on(machine, "find", "/srv", test, value)).isEmpty());
  }

  static void haveMachinesOfTheirOwn(StoragePool pool, TestSet members) {
    assertThat(List.of("mongo-0", "mongo-1", "mongo-2"))
        .extracting(pod -> pool.machineOf(volumeOf(members, pod)))
        .doesNotHaveDuplicates();
  }

  /** Replaces the driver's pod. The volumes stay mounted, so no mongod restarts. */
  private void replaceDriver() {
    Pod before = driver().orElseThrow();
    set.client().resource(before).delete();
    TestSet.patiently("another driver")
        .until(() ->
            driver()
                .filter(now -> !now.getMetadata().getUid().equals(before.getMetadata().getUid()))
                .filter(now -> now.getStatus().getPhase().equals("Running"))
                .isPresent());
  }

  /** The driver on the node of this class's pods. */
  private Optional<Pod> driver() {
    return set
        .client()
        .pods()
        .inNamespace(OURS)
        .withLabel("app", OURS + "-node")
        .withField("spec.nodeName", "node-1")
        .list()
        .getItems()
        .stream()
        .findFirst()
        .map(Images::there);
  }

  private static PersistentVolumeClaim pvc(String name) {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withName(name)
        .endMetadata()
        .withNewSpec()
        .withStorageClassName("glusterfs")
        .withAccessModes("ReadWriteOnce")
        .withNewResources()
        .withRequests(Map.of("storage", new Quantity("1Gi")))
        .endResources()
        .endSpec()
        .build();
  }

  /** The name of the GlusterFS volume that a pod's PVC is bound to. */
  private static String volumeOf(TestSet owner, String pod) {
    return volume(owner, "mongo-persistent-storage-" + pod).orElseThrow();
  }

  private static Optional<String> volume(TestSet owner, String pvc) {
    KubernetesClient client = owner.client();
    return Optional.ofNullable(
            client.persistentVolumeClaims().inNamespace(owner.namespace()).withName(pvc).get())
        .map(it -> it.getSpec().getVolumeName())
        .map(volume -> client.persistentVolumes().withName(volume).get())
        .flatMap(GlusterIT::path);
  }

  private static Optional<String> path(PersistentVolume volume) {
    return Optional.ofNullable(
        volume.getSpec().getGlusterfs() == null
            ? volume.getSpec().getCsi().getVolumeAttributes().get("volume")
            : volume.getSpec().getGlusterfs().getPath());
  }
}
