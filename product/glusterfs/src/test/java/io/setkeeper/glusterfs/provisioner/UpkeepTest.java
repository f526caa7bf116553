package io.setkeeper.glusterfs.provisioner;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.net.URI;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UpkeepTest {
  private static final StorageClass FAST = Recipe.storageClass("http://10.0.0.5:8080");
  private static final Task.ServiceAccess SERVICE =
      new Task.ServiceAccess(URI.create("http://10.0.0.5:8080"), new ServiceAuth.None());

  @Test
  void aReleasedVolumeIsDeleted() {
    assertThat(decide(List.of(), Recipe.volume("Released"), FAST))
        .containsExactly(new Task.Delete(Recipe.VOLUME, SERVICE, "id-1"));
  }

  @Test
  void aVolumeWhosePvcExistsIsNeverDeleted() {
    assertThat(decide(List.of(Recipe.bound(100, 100)), Recipe.volume("Released"), FAST)).isEmpty();
  }

  @Test
  void aVolumeThatKubernetesHasNotReleasedIsNotDeleted() {
    for (String phase : List.of("Available", "Bound", "Failed", "Pending")) {
      assertThat(decide(List.of(), Recipe.volume(phase), FAST)).isEmpty();
    }
  }

  @Test
  void aVolumeWithThePolicyRetainIsKept() {
    PersistentVolume kept =
        new PersistentVolumeBuilder(Recipe.volume("Released"))
            .editSpec()
            .withPersistentVolumeReclaimPolicy("Retain")
            .endSpec()
            .build();
    assertThat(decide(List.of(), kept, FAST)).isEmpty();
  }

  @Test
  void anotherProgramsVolumeIsKept() {
    PersistentVolume other =
        new PersistentVolumeBuilder(Recipe.volume("Released"))
            .editMetadata()
            .addToAnnotations(Observed.PROVISIONED_BY, "example.org/nfs")
            .endMetadata()
            .build();
    assertThat(decide(List.of(), other, FAST)).isEmpty();
  }

  @Test
  void withoutItsClassAVolumeIsKeptAndTheReasonSaid() {
    Observed observed =
        new Observed(List.of(), List.of(Recipe.volume("Released")), List.of(), Set.of());
    assertThat(Upkeep.decide(observed))
        .singleElement()
        .isInstanceOfSatisfying(
            Task.Keep.class, keep -> assertThat(keep.reason()).contains("StorageClass fast"));
  }

  @Test
  void aPvcThatAsksForMoreIsGrown() {
    assertThat(decide(List.of(Recipe.bound(100, 150)), Recipe.volume("Bound"), FAST))
        .containsExactly(
            new Task.Expand(Observed.id(Recipe.pvc()), SERVICE, Recipe.VOLUME, "id-1", 150));
  }

  @Test
  void anExpansionThatKubernetesWasNotToldOfIsCompleted() {
    PersistentVolume grown = PersistentVolumes.withCapacity(Recipe.volume("Bound"), 150);
    assertThat(decide(List.of(Recipe.bound(100, 150)), grown, FAST)).hasSize(1);
    assertThat(decide(List.of(Recipe.bound(150, 150)), grown, FAST)).isEmpty();
  }

  @Test
  void aClassThatForbidsItIsNotGrown() {
    StorageClass fixed = new StorageClassBuilder(FAST).withAllowVolumeExpansion(false).build();
    assertThat(decide(List.of(Recipe.bound(100, 150)), Recipe.volume("Bound"), fixed)).isEmpty();
  }

  private static List<Task> decide(
      List<PersistentVolumeClaim> pvcs, PersistentVolume volume, StorageClass storageClass) {
    return Upkeep.decide(Recipe.observed(pvcs, List.of(volume), storageClass));
  }
}
