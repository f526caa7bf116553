package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.setkeeper.fixture.TestSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** The PVCs of a set with three members. */
record Volumes(TestSet set) {
  /** Checks that a growth replaces the StatefulSet, and neither pods nor PVCs. */
  void growUnderTheirPods(String size, Scenario growth) throws Exception {
    List<String> pods = set.uids();
    List<String> pvcs = claimUids();
    List<String> revisions = revisions();
    String former = set.statefulSet().get().getMetadata().getUid();

    growth.run();

    StatefulSet now = set.statefulSet().get();
    assertThat(now.getMetadata().getUid()).isNotEqualTo(former);
    TestSet.patiently("the new StatefulSet owns the pods").until(() -> owns(now, set.pods()));
    assertThat(set.uids()).isEqualTo(pods);
    assertThat(claimUids()).isEqualTo(pvcs);
    assertThat(revisions()).isEqualTo(revisions);
    allHave(size);
  }

  void allHave(String size) {
    assertThat(pvcs()).extracting(Volumes::capacity).containsExactly(size, size, size);
    assertThat(set.client().apps().statefulSets().inNamespace(set.namespace()).list().getItems())
        .filteredOn(it -> it.getMetadata().getName().startsWith(set.name()))
        .hasSize(1);
    assertThat(set.statefulSet().get().getSpec().getVolumeClaimTemplates())
        .extracting(
            pvc -> String.valueOf(pvc.getSpec().getResources().getRequests().get("storage")))
        .containsExactly(size);
  }

  /** The PVC of a member of a set from {@code create}. */
  PersistentVolumeClaim pvc(String pod) {
    return set.client()
        .persistentVolumeClaims()
        .inNamespace(set.namespace())
        .withName("data-" + pod)
        .require();
  }

  /** Whether that member's volume is larger than a size. */
  boolean exceeds(String pod, String size) {
    return new Quantity(size).compareTo(pvc(pod).getStatus().getCapacity().get("storage")) < 0;
  }

  /** Overwrites a member's WiredTiger metadata, and kills its mongod. */
  void damage(String pod) throws IOException {
    ContainerProcess mongod = ContainerProcess.of(set.pod(pod), "mongo");
    mongod.suspend();
    // A member that is locked for a base backup has a copy, from which mongod would recover.
    Files.deleteIfExists(mongod.file("/data/db/WiredTiger.backup"));
    Path file = mongod.file("/data/db/WiredTiger.wt");
    byte[] content = Files.readAllBytes(file);
    Arrays.fill(content, 4096, content.length, (byte) 0x5a);
    Files.write(file, content);
    mongod.signal("KILL");
  }

  List<String> claimUids() {
    return pvcs().stream().map(pvc -> pvc.getMetadata().getUid()).sorted().toList();
  }

  private static boolean owns(StatefulSet set, List<Pod> pods) {
    return pods.stream()
        .allMatch(pod ->
            pod.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> owner.getUid().equals(set.getMetadata().getUid())));
  }

  private List<String> revisions() {
    return set.pods().stream()
        .map(pod -> pod.getMetadata().getLabels().get("controller-revision-hash"))
        .toList();
  }

  private List<PersistentVolumeClaim> pvcs() {
    return set.pvcs().stream()
        .filter(pvc -> pvc.getMetadata().getName().matches(".*-" + set.name() + "-[0-2]"))
        .toList();
  }

  private static String capacity(PersistentVolumeClaim pvc) {
    return String.valueOf(pvc.getStatus().getCapacity().get("storage"));
  }
}
