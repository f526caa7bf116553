package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tests of {@code setkeeper upgrade}, while a client writes. A set of the old sidecar with the
 * first of several major releases is adopted, and taken to the last one.
 */
@ClusterNeeds(ClusterNeeds.Thing.RELEASES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(1)
class UpgradeIT {
  private static final String NO_IMAGE = "localhost/setkeeper/no-such-mongod:";

  private final Target target = Target.fromProperties();
  private final List<String> releases =
      target.releaseImages().stream().map(image -> image.replaceFirst(".*:", "")).toList();
  private MongoSet set;

  @BeforeAll
  void anAdoptedSetOfTheFirstRelease(@TempDir Path folder) throws Exception {
    set = MongoSet.in(target.withMongod(target.releaseImages().getFirst()), "upgrade", "mongo");
    Legacy legacy = Legacy.start(set, 3, folder);
    OldSidecar.byNames(set).form(List.of(0, 1, 2));
    set.awaitWhole(3, 3);
    legacy.adopt(Legacy.Swap.IN_PLACE, now -> now.isWhole(3) && now.voters() == 3);
  }

  @AfterAll
  void end() {
    if (set != null) {
      set.close();
    }
  }

  @Test
  @Order(1)
  void anUpgradeStopsAtAnImageThatDoesNotExistAndTheWayBackIsOpen() throws Exception {
    String next = releases.get(1);
    Story.underAWriter(
        set,
        "an upgrade that stops",
        () -> {
          Run.Result stopped =
              Setkeeper.of(set).run(List.of("upgrade", "--to", next, "--image", NO_IMAGE + next));
          assertThat(stopped.exitCode()).isNotZero();
          assertThat(stopped.errors()).contains("has stopped", NO_IMAGE, "--back");
          assertThat(Setkeeper.of(set).ok("upgrade", "--back")).contains("again");
        });

    runs(releases.getFirst(), releases.getFirst());
  }

  @Test
  @Order(2)
  void anUpgradeThatWasInterruptedGoesOnAndKeepsTheFormerFeatures() throws Exception {
    String next = releases.get(1);
    Story.underAWriter(
        set,
        "an upgrade to " + next,
        () ->
            assertThat(new Interruptions(set).survivedBy("upgrade", "--to", next))
                .contains("--finish"));

    runs(next, releases.getFirst());
  }

  @Test
  @Order(3)
  void theMembersGoBackToTheFormerReleaseInSpiteOfInterruptions() throws Exception {
    Story.underAWriter(
        set,
        "the way back to " + releases.getFirst(),
        () -> new Interruptions(set).survivedBy("upgrade", "--back"));

    runs(releases.getFirst(), releases.getFirst());
  }

  @Test
  @Order(4)
  void oneCommandLeadsThroughAllReleasesAndThenThereIsNoWayBack() throws Exception {
    String last = releases.getLast();
    Story.underAWriter(
        set,
        "an upgrade through " + String.join(", ", releases),
        () -> {
          Setkeeper.of(set).ok("upgrade", "--to", last);
          runs(last, releases.get(releases.size() - 2));
          Setkeeper.of(set).ok("upgrade", "--finish");
        });

    runs(last, last);
    assertThat(Setkeeper.of(set).run(List.of("upgrade", "--back")).errors())
        .contains("no way back");
  }

  private void runs(String release, String features) {
    assertThat(set.pods())
        .extracting(
            pod -> set.mongods().run(pod, new Document("buildInfo", 1)).getString("version"))
        .hasSize(3)
        .allMatch(version -> version.startsWith(release + "."));
    Document question = new Document("getParameter", 1).append("featureCompatibilityVersion", 1);
    assertThat(set.mongods().run(set.pod(set.primary()), question))
        .containsEntry("featureCompatibilityVersion", new Document("version", features));
  }
}
