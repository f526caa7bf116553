package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The history that the sidecars keep, while all of them are replaced. */
@Tag("long")
class SetHistoryIT {
  @Test
  void theHistoryOutlivesEveryPodAndIsNotWrittenWhileNothingHappens() {
    try (TestSet set = TestSet.inNamespace("remembered").start()) {
      Cli setkeeper = set.clusterCli();
      set.awaitConverged();

      set.edit(
          it -> {
            it.getSpec()
                .getTemplate()
                .getMetadata()
                .setAnnotations(Map.of("kubectl.kubernetes.io/restartedAt", "now"));
            return it;
          });
      List<String> old = set.uids();
      TestSet.patiently("new pods")
          .until(() -> set.uids().size() == 3 && Collections.disjoint(set.uids(), old));
      set.awaitReady(3);
      Supplier<Lease> lease =
          set.client().leases().inNamespace(set.namespace()).withName("mongo-setkeeper")::get;
      AtomicReference<Lease> last = new AtomicReference<>();
      TestSet.patiently("no further write")
          .during(Duration.ofSeconds(10))
          .until(() -> Objects.equals(last.getAndSet(lease.get()), last.get()));

      String history = setkeeper.ok("history");
      System.out.println(history);
      assertThat(history)
          .containsSubsequence(
              "Initiating rs0",
              "Rollout began: kubectl rollout restart",
              "Stepping down",
              "Rollout ended")
          .doesNotContain("Not known", "so far");
      for (String pod : List.of("mongo-0", "mongo-1", "mongo-2")) {
        assertThat(history)
            .containsOnlyOnce(pod + "  Pod ends: it is replaced by a pod of the new template");
      }
    }
  }
}
