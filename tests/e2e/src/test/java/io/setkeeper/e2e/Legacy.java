package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.setkeeper.fixture.Manifests;
import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A set whose pods have no sidecar yet, and the steps that add it, as described in
 * docs/deploy/adopt.md.
 */
final class Legacy {
  /** The way in which the changed StatefulSet reaches the running pods. */
  enum Swap {
    /** {@code kubectl apply}. */
    IN_PLACE,
    /** {@code kubectl delete --cascade=orphan}, then {@code kubectl apply}. */
    ORPHANED
  }

  private final TestSet set;
  private final List<HasMetadata> modern;
  private final int replicas;

  private Legacy(TestSet set, List<HasMetadata> modern, int replicas) {
    this.set = set;
    this.modern = modern;
    this.replicas = replicas;
  }

  /**
   * Starts mongods that are not in a set yet. A mongod may answer before the status of its pod has
   * the pod's IP.
   */
  static Legacy start(TestSet set, int replicas) {
    List<HasMetadata> modern = new ArrayList<>();
    Path files = Manifests.modernized(set.target(), set.namespace(), set.directory());
    for (HasMetadata object : Manifests.read(set.client(), files)) {
      modern.add(object instanceof StatefulSet it ? sized(it, replicas) : object);
    }
    for (HasMetadata object : modern) {
      set.apply(object instanceof StatefulSet it ? withoutSidecar(it) : object);
    }
    TestSet.patiently("%d mongods in no set".formatted(replicas))
        .until(() ->
            set.pods().size() == replicas
                && set.pods().stream().allMatch(pod -> pod.getStatus().getPodIP() != null)
                && set.pods().stream().allMatch(set.mongods()::isUninitiated));
    return new Legacy(set, modern, replicas);
  }

  private static StatefulSet sized(StatefulSet set, int replicas) {
    return set.edit().editSpec().withReplicas(replicas).endSpec().build();
  }

  /** Returns the StatefulSet without the sidecar's container and without mongod's hook. */
  static StatefulSet withoutSidecar(StatefulSet set) {
    return set.edit()
        .editSpec()
        .editTemplate()
        .editSpec()
        .removeMatchingFromContainers(c -> c.getName().equals("mongo-sidecar"))
        .removeMatchingFromInitContainers(c -> c.getName().equals("mongo-sidecar"))
        .editMatchingContainer(c -> c.getName().equals("mongo"))
        .withLifecycle(null)
        .endContainer()
        .endSpec()
        .endTemplate()
        .endSpec()
        .build();
  }

  /**
   * Runs the first step, {@code explain}, and checks that it changes nothing. The version of the
   * config may still rise: after their initial sync, MongoDB itself gives each member that the old
   * sidecar added its vote, with one reconfig per member.
   */
  String explain() {
    Seen before = set.seen();
    String said = set.clusterCli().ok("explain");
    assertThat(said)
        .contains("Replica set rs0", "Nothing was changed.")
        .contains(before.members().stream().map(Seen.Member::host).toList());
    assertThat(set.seen().members())
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("state")
        .isEqualTo(before.members());
    return said;
  }

  /**
   * Replaces the containers while a client writes. Checks that every pod was created again exactly
   * once, that no mongod restarted within its pod, and that no write is lost.
   *
   * @param right the condition for a completely corrected set
   */
  Seen adopt(Swap how, Predicate<Seen> right) throws Exception {
    List<String> old = set.uids();
    Set<String> ever = new TreeSet<>(old);
    Seen adopted;
    try (Writer writer = set.startWriter("adoption")) {
      if (how == Swap.ORPHANED) {
        orphan();
        assertThat(set.uids()).as("pods without a StatefulSet").isEqualTo(old);
      }
      modern.stream().filter(StatefulSet.class::isInstance).forEach(set::apply);
      TestSet.patiently("every pod with a sidecar")
          .atMost(TestSet.TIMEOUT.multipliedBy(3))
          .until(() -> {
            List<String> now = set.uids();
            ever.addAll(now);
            return now.size() == replicas && now.stream().noneMatch(old::contains);
          });
      adopted =
          TestSet.patiently("a completely corrected set")
              .until(set::now, now -> now.filter(right).isPresent())
              .orElseThrow();
      writer.awaitMore(20);
      assertThat(writer.finish().missing()).isEmpty();
    }
    assertThat(set.pods())
        .extracting(pod -> set.restarts(pod.getMetadata().getName(), "mongo"))
        .as("restarts of the mongods")
        .containsOnly(0);
    ever.addAll(set.uids());
    assertThat(ever).as("pods ever").hasSize(2 * replicas);
    return adopted;
  }

  private void orphan() {
    set.statefulSet().withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
    TestSet.patiently("the StatefulSet is gone")
        .until(() -> Optional.ofNullable(set.statefulSet().get()).isEmpty());
  }
}
