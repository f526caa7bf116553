package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The tests of {@code ./setkeeper replace} on members whose nodes work. */
@Tag("long")
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
class ReplaceIT {
  @RegisterExtension private static final TestSet set = TestSet.inNamespace("replace").build();

  private final Cli setkeeper = set.cli();

  @BeforeEach
  void awaitTheSet() {
    set.awaitConverged();
  }

  @Test
  void thePrimaryStepsDownAndGetsANewVolumeAlthoughTheCommandIsKilled() throws Exception {
    String primary = set.primary();
    String[] replace = {"replace", "pod/" + primary};
    Map<String, Integer> ids = set.ids();
    List<String> pvcs = claimUids();

    Scenario.underAWriter(
        set,
        "replace",
        () -> {
          setkeeper.killAt("Deleting the pod", replace);
          assertThat(setkeeper.ok(replace)).contains(primary + " has its data on a new volume");
        });

    set.awaitWhole(3, 3);
    assertThat(set.ids()).isEqualTo(ids);
    assertThat(claimUids()).hasSize(3).filteredOn(pvcs::contains).hasSize(2);
    hasNoAnnotationOfAReplacement();
  }

  @Test
  void aMemberIsNotReplacedWhileAnotherOneIsOutOfService() {
    String primary = set.primary();
    List<String> secondaries =
        Stream.of("mongo-0", "mongo-1", "mongo-2").filter(pod -> !pod.equals(primary)).toList();
    List<String> pvcs = claimUids();

    maintain(secondaries.getLast(), true);
    try {
      Run refused = setkeeper.run("replace", "pod/" + secondaries.getFirst());

      assertThat(refused.err()).contains("too few voters with data are healthy");
      assertThat(refused.exitCode()).isEqualTo(1);
    } finally {
      maintain(secondaries.getLast(), false);
    }
    assertThat(claimUids()).isEqualTo(pvcs);
    hasNoAnnotationOfAReplacement();
  }

  @Test
  void aPodThatIsNoMemberIsRefusedWithTheNamesOfTheMembers() {
    Run refused = set.refused("replace", "pod/mongo-3");

    assertThat(refused.err()).contains("pod/mongo-3 is not a member", "mongo-0, mongo-1, mongo-2");
  }

  /** A member in maintenance is RECOVERING. */
  private void maintain(String pod, boolean isOn) {
    Document ignored = set.mongods().run(set.pod(pod), new Document("replSetMaintenance", isOn));
  }

  private void hasNoAnnotationOfAReplacement() {
    assertThat(set.statefulSet().get().getMetadata().getAnnotations().keySet())
        .noneMatch(name -> name.contains("member-") || name.matches("(replace|resize)\\..*"));
  }

  private List<String> claimUids() {
    return set.pvcs().stream().map(pvc -> pvc.getMetadata().getUid()).sorted().toList();
  }
}
