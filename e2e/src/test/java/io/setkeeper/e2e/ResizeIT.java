package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tests of {@code ./setkeeper resize}, with a StorageClass whose volumes can grow and one whose
 * volumes can't. The command is killed while there is no StatefulSet, or about then.
 */
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
class ResizeIT {
  private static final String SIZE = "200Gi";

  @Test
  @ClusterNeeds(ClusterNeeds.Thing.GROWTH)
  void volumesGrowAndTheNewStatefulSetTakesOverTheRunningPods(@TempDir Path folder)
      throws Exception {
    try (MongoSet set = onClass("growing", true, folder)) {
      List<String> pods = set.uids();
      List<String> revisions = revisions(set);
      String former = set.statefulSet().get().getMetadata().getUid();
      Story.underAWriter(
          set,
          "bigger volumes",
          () -> {
            killWhileItIsReplaced(set, former, "resize", "--storage", SIZE);
            Setkeeper.of(set).ok("resize", "--storage", SIZE);
          });
      StatefulSet now = set.statefulSet().get();
      assertThat(now.getMetadata().getUid()).isNotEqualTo(former);
      MongoSet.patiently("the new StatefulSet owns the pods").until(() -> owns(now, set.pods()));
      assertThat(set.uids()).isEqualTo(pods);
      assertThat(revisions(set)).isEqualTo(revisions);
      assertThat(claims(set)).allMatch(claim -> capacity(claim).equals(SIZE));
    }
  }

  @Test
  void whereVolumesCantGrowTheMembersMoveOntoNewOnes(@TempDir Path folder) throws Exception {
    try (MongoSet set = onClass("moving", false, folder)) {
      Map<String, Integer> ids = set.ids();
      List<String> before =
          claims(set).stream().map(claim -> claim.getMetadata().getUid()).toList();
      Run.Result refused = Setkeeper.of(set).run(List.of("resize", "--storage", SIZE));
      assertThat(refused.exitCode()).isEqualTo(2);
      assertThat(refused.errors()).contains("can't grow", "--new-volumes");
      Story.underAWriter(
          set,
          "new volumes",
          () -> new Interruptions(set).survivedBy("resize", "--storage", SIZE, "--new-volumes"));
      set.awaitWhole(3, 3);
      assertThat(set.ids()).isEqualTo(ids);
      assertThat(claims(set))
          .hasSize(3)
          .allMatch(claim -> capacity(claim).equals(SIZE))
          .noneMatch(claim -> before.contains(claim.getMetadata().getUid()));
    }
  }

  /** Applies the recipe with a StorageClass of its own, which has the cluster's provisioner. */
  private static MongoSet onClass(String namespace, boolean mayGrow, Path folder)
      throws IOException {
    Target target = Target.fromProperties();
    String name = "e2e-" + namespace;
    try (KubernetesClient client = target.client()) {
      StorageClass present =
          client.storage().v1().storageClasses().withName(target.storageClass()).get();
      StorageClass ignored =
          client
              .resource(
                  new StorageClassBuilder()
                      .withNewMetadata()
                      .withName(name)
                      .endMetadata()
                      .withProvisioner(present.getProvisioner())
                      .withParameters(present.getParameters())
                      .withVolumeBindingMode(present.getVolumeBindingMode())
                      .withAllowVolumeExpansion(mayGrow)
                      .build())
              .createOr(NonDeletingOperation::update);
    }
    MongoSet set =
        Recipe.applied(
            namespace,
            folder,
            it -> {
              it.getSpec().getTemplate().getSpec().setTerminationGracePeriodSeconds(180L);
              it.getSpec()
                  .getVolumeClaimTemplates()
                  .forEach(claim -> claim.getSpec().setStorageClassName(name));
            });
    set.awaitWhole(3, 3);
    set.awaitReady(3);
    return set;
  }

  private static void killWhileItIsReplaced(MongoSet set, String former, String... words)
      throws IOException {
    Process process =
        Setkeeper.direct(set)
            .process(List.of(words))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      MongoSet.patiently("the StatefulSet is about to be replaced")
          .pollInterval(Duration.ofMillis(10))
          .until(() -> isLeaving(set, former) || !process.isAlive());
      assertThat(process.isAlive()).as("the command is still at work").isTrue();
    } finally {
      Setkeeper.end(process);
    }
  }

  private static boolean isLeaving(MongoSet set, String former) {
    return Optional.ofNullable(set.statefulSet().get())
        .filter(it -> it.getMetadata().getUid().equals(former))
        .filter(it -> it.getMetadata().getDeletionTimestamp() == null)
        .isEmpty();
  }

  private static boolean owns(StatefulSet set, List<Pod> pods) {
    return pods.stream()
        .allMatch(
            pod ->
                pod.getMetadata().getOwnerReferences().stream()
                    .anyMatch(owner -> owner.getUid().equals(set.getMetadata().getUid())));
  }

  private static List<String> revisions(MongoSet set) {
    return set.pods().stream()
        .map(pod -> pod.getMetadata().getLabels().get("controller-revision-hash"))
        .toList();
  }

  private static List<PersistentVolumeClaim> claims(MongoSet set) {
    return set.client().persistentVolumeClaims().inNamespace(set.namespace()).list().getItems();
  }

  private static String capacity(PersistentVolumeClaim claim) {
    return String.valueOf(claim.getStatus().getCapacity().get("storage"));
  }
}
