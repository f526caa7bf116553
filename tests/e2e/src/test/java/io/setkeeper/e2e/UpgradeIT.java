package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Run;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The tests of {@code setkeeper upgrade}, while a client writes. A set of the old sidecar with the
 * first of several major releases is adopted, and taken to the last one.
 */
@ClusterNeeds(ClusterNeeds.Thing.RELEASES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(1)
@Tag("long")
@Tag("upgrade")
class UpgradeIT {
  private static final String NO_IMAGE = "localhost/setkeeper/no-such-mongod:";

  private Releases releases;
  private String first;
  private String next;
  private TestSet set;
  private Cli setkeeper;
  private Seen before;
  private Seen adopted;

  @BeforeAll
  void anAdoptedSetOfTheFirstRelease() throws Exception {
    Target target = Target.fromProperties();
    releases = Releases.of(target);
    first = releases.names().getFirst();
    next = releases.names().get(1);
    set = TestSet.in(target.withMongod(releases.images().getFirst()), "upgrade", "mongo");
    setkeeper = set.cli();
    Legacy legacy = Legacy.start(set, 3);
    OldSidecar.byNames(set).form(List.of(0, 1, 2));
    before = set.awaitWhole(3, 3);
    adopted = legacy.adopt(Legacy.Swap.IN_PLACE, now -> now.isWhole(3) && now.voters() == 3);
  }

  @AfterAll
  void end() {
    if (set != null) {
      set.close();
    }
  }

  @Test
  @Order(0)
  void theAdoptedSetKeepsItsIdAndThoseOfItsMembers() {
    assertThat(adopted.setId()).isEqualTo(before.setId());
    assertThat(set.ids()).isEqualTo(Map.of("mongo-0", 0, "mongo-1", 1, "mongo-2", 2));
  }

  @Test
  @Tag("cluster")
  @Order(1)
  @ClusterNeeds(ClusterNeeds.Thing.KUBELET)
  void anUpgradeStopsAtAnImageThatDoesNotExistAndTheWayBackIsOpen() throws Exception {
    Scenario.underAWriter(
        set,
        "an upgrade that stops",
        () -> {
          List<String> pods = set.uids();
          assertThat(
                  setkeeper.run("upgrade", "--to", next, "--mongodb-image", NO_IMAGE + next).err())
              .contains(NO_IMAGE + next + " can't be pulled");
          assertThat(set.uids()).isEqualTo(pods);
          assertThat(
                  set.client()
                      .pods()
                      .inNamespace(set.namespace())
                      .withName("mongo-image-check")
                      .get())
              .isNull();

          Run stopped =
              setkeeper.run(
                  "upgrade", "--to", next, "--mongodb-image", NO_IMAGE + next, "--no-image-check");
          assertThat(stopped.exitCode()).isNotZero();
          assertThat(stopped.err()).contains("has stopped", NO_IMAGE, "--back");
          assertThat(setkeeper.ok("upgrade", "--back")).contains("again");
        });

    runs(set, first, first);
  }

  @Test
  @Order(2)
  void anUpgradeThatWasInterruptedResumesAndKeepsTheFormerFeatures() throws Exception {
    Scenario.underAWriter(
        set,
        "an upgrade to " + next,
        () ->
            assertThat(new Interruptions(set).survivedBy(releases.upgradeTo(next)))
                .contains("--finish", "--back", "image: " + releases.images().get(1)));

    runs(set, next, first);
  }

  @Test
  @Order(3)
  void theMembersGoBackToTheFormerReleaseInSpiteOfInterruptions() throws Exception {
    // This has nothing to do if the test before has run.
    setkeeper.ok(releases.upgradeTo(next));

    Scenario.underAWriter(
        set,
        "the way back to " + first,
        () ->
            assertThat(new Interruptions(set).survivedBy("upgrade", "--back"))
                .contains("All members run %s again".formatted(releases.images().getFirst())));

    runs(set, first, first);
  }

  @Test
  @Order(4)
  void oneCommandLeadsThroughAllReleasesAndThenThereIsNoWayBack() throws Exception {
    List<String> names = releases.names();
    String last = names.getLast();

    Scenario.underAWriter(
        set,
        "an upgrade through " + String.join(", ", names),
        () -> {
          assertThat(setkeeper.ok(releases.upgradeTo(last))).doesNotContain("Could not check");
          runs(set, last, names.get(names.size() - 2));
          assertThat(setkeeper.ok("upgrade", "--finish")).contains("with all its features");
        });

    runs(set, last, last);
    assertThat(setkeeper.run("upgrade", "--back").err()).contains("Can't roll back");
  }

  /** Only a sandbox has the image without a tag, and one for an exact version. */
  @Test
  @Tag("sandbox")
  @Order(5)
  @ClusterNeeds({ClusterNeeds.Thing.SANDBOX, ClusterNeeds.Thing.MONGOD})
  void aSetWhoseImageHasNoTagGoesToOneVersionOfItsReleaseAndBack() throws Exception {
    String version = Releases.version(Need.MONGOD.program());
    try (TestSet untagged = TestSet.inNamespace("upgrade-untagged").start()) {
      Document lower = new Document("setFeatureCompatibilityVersion", first);
      boolean mustConfirm = Double.parseDouble(next) >= 7;
      untagged
          .mongods()
          .run(
              untagged.pod(untagged.awaitWhole(3, 3).self()),
              mustConfirm ? lower.append("confirm", true) : lower);

      Scenario.underAWriter(
          untagged,
          "an upgrade to one version and back",
          () -> {
            assertThat(new Interruptions(untagged).survivedBy(releases.upgradeTo(version)))
                .contains("--back", "image: mongo:" + version);
            runs(untagged, next, first);
            assertThat(untagged.cli().ok("upgrade", "--back"))
                .containsPattern("All members run mongo\\b");
          });

      assertThat(untagged.cli().ok("upgrade", "--finish")).contains("with all its features");
      runs(untagged, next, next);
    }
  }

  static void runs(TestSet set, String release, String features) {
    assertThat(set.pods())
        .extracting(
            pod -> set.mongods().run(pod, new Document("buildInfo", 1)).getString("version"))
        .hasSize(3)
        .allMatch(version -> version.startsWith(release + "."));
    Document question = new Document("getParameter", 1).append("featureCompatibilityVersion", 1);
    assertThat(set.runOnPrimary(question))
        .containsEntry("featureCompatibilityVersion", new Document("version", features));
  }
}
