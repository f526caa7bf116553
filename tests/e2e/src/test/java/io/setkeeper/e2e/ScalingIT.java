package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Writer;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The tests of scaling while a client writes. Every config on the way must keep the invariants. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ScalingIT {
  @RegisterExtension private static final TestSet set = TestSet.inNamespace("scaling").build();

  @Test
  @Tag("long")
  @Tag("releases")
  @Tag("standin")
  @Order(1)
  void fromThreeToFiveAndBackNoWriteFailsAndRemainingMembersKeepTheirIds() throws Exception {
    try (ConfigWatch watch = watchOnceFormed(set)) {
      Map<String, Integer> ids = set.ids();

      Scenario.underAWriter(
          set,
          "three to five and back",
          () -> {
            scale(set, watch, 5, 5);
            scale(set, watch, 3, 3);
          });

      assertThat(set.ids()).isEqualTo(ids);
      assertThat(watch.violations()).isEmpty();
      TestSet.patiently("three pods").until(() -> set.pods().size() == 3);
    }
  }

  @Test
  @Tag("long")
  @ClusterNeeds(ClusterNeeds.Thing.LOCAL_PODS)
  void fromThreeToNineToOneAndBackNoWriteIsLostAndVotesAreNeverEvenAtRest() throws Exception {
    try (ConfigWatch watch = watchOnceFormed(set);
        Writer writer = set.startWriter("scaling")) {
      Map<String, Integer> ids = set.ids();

      scale(set, watch, 5, 5);
      scale(set, watch, 7, 7);
      scale(set, watch, 9, 7);
      twoOfNineComeBackUnderTheirIds(set, watch);
      scale(set, watch, 3, 3);
      writer.awaitMore(20);
      assertThat(set.ids()).isEqualTo(ids);
      assertThat(writer.failed()).isEmpty();
      TestSet.patiently("three pods").until(() -> set.pods().size() == 3);

      toOneAndBackNothingIsLost(set, watch, writer, "three to nine, to one and back");
    }
  }

  /**
   * Without the preStop hook, a mongod ends before the set has removed it. The majority of the last
   * two voters is then lost if the primary's sidecar does not remove it within the election
   * timeout.
   */
  @Test
  @Tag("long")
  @Tag("sandbox")
  @ClusterNeeds(ClusterNeeds.Thing.SANDBOX)
  void theUnchangedRecipeScalesToOneAndBack() throws Exception {
    try (TestSet recipe = TestSet.inNamespace("scaling-unchanged").unchanged().start();
        ConfigWatch watch = watchOnceFormed(recipe);
        Writer writer = recipe.startWriter("scaling")) {
      toOneAndBackNothingIsLost(recipe, watch, writer, "without the hook, three to one and back");
    }
  }

  private static ConfigWatch watchOnceFormed(TestSet set) {
    set.awaitWhole(3, 3);
    return ConfigWatch.start(set);
  }

  private static void twoOfNineComeBackUnderTheirIds(TestSet set, ConfigWatch watch) {
    Map<String, Integer> ids = set.ids();
    int restarts = set.restarts("mongo-4", "mongo");
    String deleted = set.pod("mongo-5").getMetadata().getUid();

    set.kill("mongo-4", "mongo");
    set.cli().ok("delete", "pod/mongo-5");

    TestSet.patiently("mongo-4's mongod anew")
        .until(() -> set.restarts("mongo-4", "mongo") > restarts);
    TestSet.patiently("mongo-5 anew")
        .until(set::uids, now -> now.size() == 9 && !now.contains(deleted));
    watch.awaitAtRest(9, 7);
    assertThat(set.ids()).isEqualTo(ids);
  }

  private static void toOneAndBackNothingIsLost(
      TestSet set, ConfigWatch watch, Writer writer, String scenario) throws Exception {
    watch.awaitAtRest(3, 3);
    scale(set, watch, 1, 1);
    scale(set, watch, 3, 3);

    writer.awaitMore(20);
    Writes.assertNoneLost(scenario, writer);
    assertThat(watch.violations()).isEmpty();
  }

  private static void scale(TestSet set, ConfigWatch watch, int replicas, int voters) {
    set.cli().ok("scale", "statefulset/mongo", "--replicas=" + replicas);
    watch.awaitAtRest(replicas, voters);
  }
}
