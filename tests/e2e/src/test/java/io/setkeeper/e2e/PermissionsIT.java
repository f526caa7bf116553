package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.setkeeper.fixture.Manifests;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests of sidecars without permissions, on clusters that enforce RBAC. */
@Tag("cluster")
@Tag("long")
@ClusterNeeds(ClusterNeeds.Thing.PERMISSIONS)
class PermissionsIT {
  @Test
  void withoutTheRoleNoSetIsInitiatedAndWithItTheSetForms(@TempDir Path directory)
      throws Exception {
    Target target = Target.fromProperties();
    Path recipe = Manifests.modernized(target, "rights", directory);
    Optional<Audit> audit = target.node().map(node -> Audit.begin(node, "rights"));
    try (TestSet set = TestSet.in(target, "rights", "mongo")) {
      List<HasMetadata> objects = Manifests.read(set.client(), recipe);
      assertThat(objects).hasAtLeastOneElementOfType(RoleBinding.class);
      objects.stream().filter(o -> !(o instanceof RoleBinding)).forEach(set::apply);
      TestSet.patiently("mongo-0's mongod answers, and is in no set")
          .until(() -> set.findPod("mongo-0").filter(set.mongods()::isUninitiated).isPresent());
      Awaitility.await("the set is not initiated")
          .during(Duration.ofSeconds(10))
          .atMost(Duration.ofMinutes(2))
          .until(() -> set.mongods().isUninitiated(set.pod("mongo-0")));
      objects.stream().filter(RoleBinding.class::isInstance).forEach(set::apply);
      set.awaitWhole(3, 3);
    }
    if (audit.isPresent()) {
      TestSet.patiently("the sidecar that initiates creates the Lease")
          .untilAsserted(() -> assertThat(audit.get().asked()).contains("create leases"));
    }
  }

  /**
   * Checks in the audit log that the sidecars use every right of their Role. {@code
   * PermissionsTest} in the module kubernetes shows what a sidecar does without each right.
   */
  @Test
  @ClusterNeeds(ClusterNeeds.Thing.NODE)
  void everyPermissionOfTheRoleIsAskedFor(@TempDir Path directory) throws Exception {
    Target target = Target.fromProperties();
    Path recipe = Manifests.modernized(target, "verbs", directory);
    Audit audit = Audit.begin(target.node().orElseThrow(), "verbs");
    try (TestSet set = TestSet.in(target, "verbs", "mongo")) {
      List<HasMetadata> objects = Manifests.read(set.client(), recipe);
      // A Lease as an interrupted initiation leaves it. The sidecar that continues must update it.
      set.apply(new LeaseBuilder().withMetadata(named("mongo-setkeeper")).build());
      objects.forEach(set::apply);
      set.awaitWhole(3, 3);
      // A repeated event with the same text updates the count of its Event.
      for (int replicas : List.of(4, 3, 4)) {
        set.scale(replicas);
        set.awaitWhole(replicas, 3);
        TestSet.patiently(replicas + " pods").until(() -> set.pods().size() == replicas);
      }
      Set<String> given = Audit.given(objects);
      Set<String> due = new TreeSet<>(given);
      due.remove("create leases"); // it existed already; a normal initiation creates it
      TestSet.patiently("every verb of the Role in the audit log")
          .untilAsserted(() -> assertThat(audit.asked()).containsAll(due));
      Set<String> refused = audit.refused();
      refused.removeAll(given); // refused briefly, until the API server knows the Role
      assertThat(refused).isSubsetOf("get nodes");
    }
  }

  private static ObjectMeta named(String name) {
    return new ObjectMetaBuilder().withName(name).build();
  }
}
