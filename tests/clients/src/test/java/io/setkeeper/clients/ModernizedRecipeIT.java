package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Shell;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The modernized recipe, which the sandbox accepts too. */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ModernizedRecipeIT {
  @RegisterExtension
  private static final TestSet set = TestSet.inSandbox().launcher().modernized().build();

  @Test
  @Order(1)
  void aDrainEvictsOnePodWhichComesBackWhenTheNodeIsUncordoned() {

    String node = get("nodes", "{.items[0].metadata.name}");

    List<Long> acknowledged;
    try (var writer = Client.PYMONGO.startWriting(set)) {
      writer.awaitMore(20);
      awaitAllowedDisruptions("1");
      var drain = set.kubectl().run("drain", node, "--delete-emptydir-data", "--timeout=10s");
      assertThat(drain.exitCode()).as(drain.toString()).isEqualTo(1);
      assertThat(drain.err()).contains("would violate the pod's disruption budget");
      await("a new pod that no node takes")
          .atMost(Duration.ofMinutes(2))
          .until(() -> get("pods", "{..message}").contains("were unschedulable"));
      assertThat(get("pods", "{.items[*].status.phase}").split(" ", -1))
          .containsExactlyInAnyOrder("Running", "Running", "Pending");
      String remedy = Printed.command(set.cli().run("status").all(), "kubectl uncordon");
      awaitAllowedDisruptions("0");
      writer.awaitMore(20);

      Shell.of(set.cli()).ok(remedy.replace("NODE", node));

      awaitAllowedDisruptions("1");
      acknowledged = writer.acknowledged();
    }
    assertThat(Client.PYMONGO.numbersFound(set)).containsAll(acknowledged);
  }

  @Test
  @Order(2)
  void itRunsAVersionOfTheSidecarAndScalesToOne() {
    assertThat(set.directory().resolve("manifests/statefulset-mongo.yaml"))
        .content()
        .containsPattern("image: localhost/setkeeper/keeper:\\d");
    Status.awaitMembers(set.cli(), 3);

    set.cli().ok("scale", "statefulset/mongo", "--replicas", "1");

    assertThat(Status.awaitMembers(set.cli(), 1).path("primary").asString()).isEqualTo("mongo-0");
  }

  private void awaitAllowedDisruptions(String wanted) {
    await("allowed disruptions")
        .atMost(Duration.ofMinutes(2))
        .until(() -> get("pdb", "{.items[*].status.disruptionsAllowed}"), wanted::equals);
  }

  private String get(String kind, String path) {
    return set.kubectl().run("get", kind, "-o", "jsonpath=" + path).succeeded().out();
  }
}
