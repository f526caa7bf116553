package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Cli;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The tests of {@code ./setkeeper resize}, while a client writes. The set has a StorageClass of its
 * own, whose volumes can grow until the last test.
 */
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ResizeIT {
  private static final String STORAGE_CLASS = "e2e-resize";

  private TestSet set;
  private Cli setkeeper;

  @BeforeAll
  void apply() {
    StorageClasses.write(STORAGE_CLASS, true);
    set =
        TestSet.inNamespace("resize")
            .changingPod(it -> it.setTerminationGracePeriodSeconds(180L))
            .changing(it ->
                it.getSpec()
                    .getVolumeClaimTemplates()
                    .forEach(pvc -> pvc.getSpec().setStorageClassName(STORAGE_CLASS)))
            .start();
    setkeeper = set.cli();
    set.awaitConverged();
  }

  @AfterAll
  void end() {
    if (set != null) {
      set.close();
    }
  }

  @Test
  @Tag("sandbox")
  @Order(1)
  @ClusterNeeds(ClusterNeeds.Thing.GROWTH)
  void volumesGrowAndTheNewStatefulSetTakesOverTheRunningPods() throws Exception {
    String[] resize = {"resize", "--storage", "200Gi"};

    growsUnderItsPods(
        "200Gi",
        () -> {
          setkeeper.killAt("mongo-1", resize);
          assertThat(setkeeper.ok(resize)).contains("storage: 200Gi");
        });

    assertThat(setkeeper.ok(resize)).contains("There is nothing to do");
  }

  @Test
  @Tag("long")
  @Order(2)
  @ClusterNeeds(ClusterNeeds.Thing.GROWTH)
  void aCommandThatIsKilledWhileThereIsNoStatefulSetContinues() throws Exception {
    String[] resize = {"resize", "--storage", "300Gi"};
    String former = set.statefulSet().get().getMetadata().getUid();

    growsUnderItsPods(
        "300Gi",
        () -> {
          killWhileItIsReplaced(set, former, resize);
          setkeeper.ok(resize);
        });
  }

  @Test
  @Tag("long")
  @Order(3)
  void whereVolumesCantGrowTheMembersMoveOntoNewOnesWhichMayBeSmaller() throws Exception {
    StorageClasses.write(STORAGE_CLASS, false);
    Map<String, Integer> ids = set.ids();
    List<String> pvcs = new Volumes(set).claimUids();

    assertThat(set.refused("resize", "--storage", "400Gi").err())
        .contains("can't be expanded", "--new-volumes");

    Scenario.underAWriter(
        set,
        "new volumes",
        () -> {
          assertThat(
                  new Interruptions(set).survivedBy("resize", "--storage", "50Gi", "--new-volumes"))
              .contains("storage: 50Gi");
          assertThat(set.seen().members()).allMatch(member -> member.votes() == 1);
        });

    set.awaitWhole(3, 3);
    assertThat(set.ids()).isEqualTo(ids);
    new Volumes(set).allHave("50Gi");
    assertThat(new Volumes(set).claimUids()).doesNotContainAnyElementsOf(pvcs);
  }

  private void growsUnderItsPods(String size, Scenario growth) throws Exception {
    new Volumes(set)
        .growUnderTheirPods(size, () -> Scenario.underAWriter(set, "volumes of " + size, growth));
  }

  private static void killWhileItIsReplaced(TestSet set, String former, String... words)
      throws IOException {
    Process process =
        set.cli()
            .builder(words)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      TestSet.patiently("the StatefulSet is about to be replaced")
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(10))
          .until(() -> isLeaving(set, former) || !process.isAlive());
      assertThat(process.isAlive()).as("the command is still at work").isTrue();
    } finally {
      Background.kill(process);
    }
  }

  private static boolean isLeaving(TestSet set, String former) {
    return Optional.ofNullable(set.statefulSet().get())
        .filter(it -> it.getMetadata().getUid().equals(former))
        .filter(it -> it.getMetadata().getDeletionTimestamp() == null)
        .isEmpty();
  }
}
