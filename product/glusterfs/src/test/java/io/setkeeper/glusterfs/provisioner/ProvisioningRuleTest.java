package io.setkeeper.glusterfs.provisioner;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProvisioningRuleTest {
  private static final StorageClass FAST = Recipe.storageClass("http://10.0.0.5:8080");

  @Test
  void theRecipesPvcGetsAVolumeOfItsSizeWithThreeCopies() {
    assertThat(decide(Recipe.pvc(), FAST))
        .singleElement()
        .isInstanceOfSatisfying(
            Task.Create.class,
            create -> {
              assertThat(create.request().size()).isEqualTo(100);
              assertThat(create.request().durability()).isEqualTo(new Durability.Replicate(3));
              assertThat(create.request().name())
                  .isEqualTo("pvc_default_data-mongo-0_" + Recipe.UID);
              assertThat(create.volume())
                  .isEqualTo(
                      new Task.VolumePlan(
                          "fast", "Delete", List.of("ReadWriteOnce"), List.of("noatime")));
            });
  }

  @Test
  void theSamePvcIsAskedForInTheSameWayAgain() {
    assertThat(decide(Recipe.pvc(), FAST)).isEqualTo(decide(Recipe.pvc(), FAST));
  }

  @Test
  void pvcsOfOneClassGetDifferentGroups() {
    StorageClass narrow = with(FAST, Map.of("gidMin", "3000", "gidMax", "3001"));
    List<Task> tasks =
        ProvisioningRule.decide(
            Recipe.observed(
                List.of(Recipe.pvc("a", "1"), Recipe.pvc("b", "2"), Recipe.pvc("c", "3")),
                List.of(),
                narrow));
    assertThat(tasks)
        .filteredOn(Task.Create.class::isInstance)
        .extracting(task -> ((Task.Create) task).request().gid())
        .containsExactlyInAnyOrder(3000, 3001);
    assertThat(tasks)
        .filteredOn(Task.Refuse.class::isInstance)
        .singleElement()
        .extracting(task -> ((Task.Refuse) task).reason())
        .asString()
        .contains("widen the range");
  }

  @Test
  void aPvcThatHasAVolumeGetsNoOther() {
    assertThat(
            ProvisioningRule.decide(
                Recipe.observed(List.of(Recipe.pvc()), List.of(Recipe.volume("Available")), FAST)))
        .isEmpty();
    assertThat(decide(Recipe.bound(100, 100), FAST)).isEmpty();
  }

  @Test
  void aPvcThatIsBeingDeletedGetsNone() {
    PersistentVolumeClaim deleted =
        new PersistentVolumeClaimBuilder(Recipe.pvc())
            .editMetadata()
            .withDeletionTimestamp("2026-01-01T00:00:00Z")
            .endMetadata()
            .build();
    assertThat(decide(deleted, FAST)).isEmpty();
  }

  @Test
  void otherProvisionersClassesAreLeftAlone() {
    StorageClass other = new StorageClassBuilder(FAST).withProvisioner("example.org/nfs").build();
    assertThat(decide(Recipe.pvc(), other)).isEmpty();
  }

  @Test
  void aClassThatWaitsForAConsumerWaitsForTheSchedulersChoice() {
    StorageClass waiting =
        new StorageClassBuilder(FAST).withVolumeBindingMode("WaitForFirstConsumer").build();
    assertThat(decide(Recipe.pvc(), waiting)).isEmpty();
    assertThat(decide(annotated("volume.kubernetes.io/selected-node", "node-1"), waiting))
        .hasSize(1);
  }

  @Test
  void aNameThatIsNotKubernetesOwnWaitsForKubernetesToAssignIt() {
    StorageClass own = new StorageClassBuilder(FAST).withProvisioner("example.org/g").build();
    assertThat(decide(Recipe.pvc(), own)).isEmpty();
    assertThat(decide(annotated("volume.kubernetes.io/storage-provisioner", "example.org/g"), own))
        .hasSize(1);
  }

  @Test
  void theRecipesPlaceholderIsRefusedWithTheRemedy() {
    assertRefused(
        Recipe.pvc(),
        Recipe.storageClass("http://<heketi-rest-url>"),
        "StorageClass fast: resturl is not a URL: 'http://<heketi-rest-url>'. Write the address");
  }

  @Test
  void whatGlusterfsCannotDoIsRefused() {
    assertRefused(
        new PersistentVolumeClaimBuilder(Recipe.pvc())
            .editSpec()
            .withVolumeMode("Block")
            .endSpec()
            .build(),
        FAST,
        "volumeMode");
    assertRefused(
        new PersistentVolumeClaimBuilder(Recipe.pvc())
            .editSpec()
            .withAccessModes("ReadWriteOncePod")
            .endSpec()
            .build(),
        FAST,
        "ReadWriteOncePod");
    assertRefused(
        new PersistentVolumeClaimBuilder(Recipe.pvc())
            .editSpec()
            .withNewSelector()
            .addToMatchLabels("a", "b")
            .endSelector()
            .endSpec()
            .build(),
        FAST,
        "selector");
  }

  private static PersistentVolumeClaim annotated(String name, String value) {
    return new PersistentVolumeClaimBuilder(Recipe.pvc())
        .editMetadata()
        .addToAnnotations(name, value)
        .endMetadata()
        .build();
  }

  private static StorageClass with(StorageClass storageClass, Map<String, String> parameters) {
    return new StorageClassBuilder(storageClass).addToParameters(parameters).build();
  }

  private static List<Task> decide(PersistentVolumeClaim pvc, StorageClass storageClass) {
    return ProvisioningRule.decide(Recipe.observed(List.of(pvc), List.of(), storageClass));
  }

  private static void assertRefused(
      PersistentVolumeClaim pvc, StorageClass storageClass, String reason) {
    assertThat(decide(pvc, storageClass))
        .singleElement()
        .isInstanceOfSatisfying(
            Task.Refuse.class, refuse -> assertThat(refuse.reason()).contains(reason));
  }
}
