package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Run;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example's manifests, used with kubectl alone. */
@Tag("long")
class KubectlRecipeIT {

  @Test
  void theDataIsKeptWhenTheManifestsAreDeletedAndCreatedAgain() {
    try (var set = TestSet.inSandbox().launcher().start()) {
      mongosh(set, "db.kept.insertOne({_id: 1}, {writeConcern: {w: 'majority'}})");
      set.kubectl().ok("delete", "-f", "examples/mongo");
      await("the pods gone")
          .atMost(Duration.ofMinutes(2))
          .until(() -> set.kubectl().run("get", "pods", "-o", "name").succeeded().out().isEmpty());

      var created = set.kubectl().run("create", "-f", "examples/mongo").succeeded();

      assertThat(created.out().lines())
          .containsExactlyInAnyOrder(
              "service/mongo created",
              "statefulset.apps/mongo created",
              "storageclass.storage.k8s.io/fast created");
      Status.awaitMembers(set.cli(), 3);
      assertThat(mongosh(set, "db.kept.countDocuments()")).isEqualTo("1");
    }
  }

  private static String mongosh(TestSet set, String script) {
    List<String> command = List.of("mongosh", "--quiet", set.cli().ok("uri"), "--eval", script);
    return Run.of(Checkout.ROOT, set.environment(), command).succeeded().out().strip();
  }
}
