package io.setkeeper.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.sandbox.Sandbox.DefaultClass;
import io.setkeeper.sandbox.kinds.ClusterAdmission;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.store.ObjectStore;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefaultClassTest {
  private static boolean mayGrowAfterAStartWith(String present, Path directory) {
    try (ObjectStore store =
        ObjectStore.open(
            directory, Kinds.all(), new ClusterAdmission("127.3.4"), Clock.systemUTC())) {
      store.create(Kinds.STORAGE_CLASS, Yaml.parse(present));
      DefaultClass.create(store);
      return Fields.flag(store.get(Kinds.STORAGE_CLASS, "", "standard"), "allowVolumeExpansion");
    }
  }

  @Test
  void theVolumesOfAnOlderSandboxCanGrowToo(@TempDir Path directory) {
    assertThat(
            mayGrowAfterAStartWith(
                "{metadata: {name: standard}, provisioner: setkeeper.io/folder}", directory))
        .isTrue();
  }

  @Test
  void aClassThatAPersonHasMadeStaysAsItIs(@TempDir Path directory) {
    assertThat(
            mayGrowAfterAStartWith("{metadata: {name: standard}, provisioner: other}", directory))
        .isFalse();
  }
}
