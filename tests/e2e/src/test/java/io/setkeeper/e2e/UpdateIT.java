package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.e2e.history.Checker;
import io.setkeeper.e2e.history.Event;
import io.setkeeper.e2e.history.FaultKind;
import io.setkeeper.e2e.history.History;
import io.setkeeper.e2e.history.Promises;
import io.setkeeper.e2e.history.Schedule.Incident;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.Node;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The reference set of an older build is updated to this one and rolled back, as the manual says.
 * The clients of {@link HistoryIT} work all the time, and its checker judges what they saw.
 */
@Tag("long")
@Tag("cluster")
@Tag("update")
@Isolated("it installs the older build's admission policy")
@Needs({Need.RESTIC, Need.S3})
@ClusterNeeds({
  ClusterNeeds.Thing.WORKERS,
  ClusterNeeds.Thing.MONGOD,
  ClusterNeeds.Thing.BACKUPS,
  ClusterNeeds.Thing.ADMISSION_POLICY
})
@SuppressWarnings("NullAway.Init")
class UpdateIT {
  private static final String COMMIT = System.getProperty("e2e.updateFrom", "d7d02c62f");
  private static final Page MANUAL = new Page("docs/operate/upgrade-setkeeper.md");

  private final Target target = Target.fromProperties();
  private final Node node = target.node().orElseThrow();
  private ReferenceSet shop;
  private TestSet set;
  private Terminal newCli;
  private Terminal oldCli;
  private Recording recording;
  private Faults faults;

  @Test
  void theSetFailsOverBetweenTheVersionsAndEachRestoresTheOthersBackups(@TempDir Path directory)
      throws IOException {
    OlderBuild older = OlderBuild.of(COMMIT);
    older.loadImages(node);
    try (Nodes nodes = Nodes.up();
        Bucket bucket = new Bucket(node, directory);
        TestSet members = TestSet.in(target, "update", "shop");
        Evidence evidence = new Evidence(members, "update")) {
      shop = ReferenceSet.of(members);
      set = shop.members();
      newCli = Terminal.open(set, directory);
      oldCli = newCli.withCliOf(older.checkout());
      evidence.collectFor(
          "with -De2e.updateFrom=" + COMMIT,
          () -> {
            new Installation.Created(oldCli, bucket, "")
                .install(target.withSidecar(older.sidecarImage()));
            oldCli.type(MANUAL.command("setkeeper status"));
            assertThat(set.pods()).map(nodes::nodeOf).doesNotHaveDuplicates();
            try (Recording started =
                new Recording(node, shop.binding(), "majority", 1, evidence.journal())) {
              recording = started;
              faults = new Faults(nodes, set, bucket, recording);
              updateAndRollBack();
            }
          });
    }
  }

  private void updateAndRollBack() throws Exception {
    recording.awaitWrites();
    // A restore test needs an earlier base backup.
    shop.awaitArchive(Instant.EPOCH);
    Instant underTheOldBuild = backUp(oldCli);
    newCli.type("cp -r shop previous");

    newCli.type(new Page("docs/security/rbac.md").command("setkeeper admission-policy"));
    newCli.type(
        MANUAL
            .command("setkeeper modernize")
            .replaceFirst("--sidecar-image \\S+", "--sidecar-image " + target.keeperImage()));
    holdTheRolloutAt(2);
    newCli.type(MANUAL.command("kubectl apply"));
    awaitOldPods("shop-0", "shop-1");
    failOverFrom(2);
    holdTheRolloutAt(1);
    awaitOldPods("shop-0");
    failOverFrom(0);
    holdTheRolloutAt(0);
    newCli.type(MANUAL.command("kubectl rollout status"));
    awaitOldPods();
    // This restore test begins with a base backup of the older build.
    Instant underTheNewBuild = backUp(newCli);
    restore(newCli, "new-restores-old", underTheOldBuild);

    long earliest = earliestRestorableSecond();
    oldCli.type("kubectl apply -f previous");
    oldCli.type(MANUAL.command("kubectl rollout status"));
    awaitOldPods("shop-0", "shop-1", "shop-2");
    var _ = backUp(oldCli);
    assertThat(earliestRestorableSecond())
        .as("the backups, of which the manual keeps a copy in case the older build deletes some")
        .isEqualTo(earliest);
    restore(oldCli, "old-restores-new", underTheNewBuild);

    History history = recording.finish();
    assertThat(Checker.check(history).stream().limit(20)).isEmpty();
    assertThat(history.gaps()).as("what the run lacks").isEmpty();
    assertThat(history.all(Event.Copy.class)).hasSize(2);
    recording.journal().note("Figures: update from %s: %s".formatted(COMMIT, history.summary()));
  }

  /**
   * Takes a tested base backup, and returns a second whose restore needs it and the oplog after it.
   * The archive must have no gap since the set began.
   */
  private Instant backUp(Terminal terminal) {
    terminal.type(MANUAL.command("setkeeper status"));
    assertThat(terminal.type(MANUAL.command("setkeeper backup now")))
        .contains("found identical data");
    recording.awaitWrites();
    Instant second = Backups.thisSecond();
    shop.awaitArchive(second);
    return second;
  }

  private long earliestRestorableSecond() {
    return set.backups().report().at("/windows/0/from").longValue();
  }

  private void holdTheRolloutAt(int ordinal) {
    newCli.type(
        """
        kubectl patch statefulset/shop -n shop \
        -p '{"spec": {"updateStrategy": {"rollingUpdate": {"partition": %d}}}}'
        """
            .formatted(ordinal));
  }

  /** Waits for three ready pods, of which these have the older images and the others none. */
  private void awaitOldPods(String... names) {
    TestSet.patiently("the older build in " + List.of(names))
        .untilAsserted(() -> {
          List<Pod> pods = set.pods();
          assertThat(pods).hasSize(3).noneMatch(Pod::isMarkedForDeletion);
          assertThat(pods)
              .filteredOn(UpdateIT::hasAnOldImage)
              .map(it -> it.getMetadata().getName())
              .containsExactly(names);
        });
    set.awaitConverged();
  }

  private static boolean hasAnOldImage(Pod pod) {
    return Containers.of(pod.getSpec())
        .map(Container::getImage)
        .anyMatch(it -> it.endsWith(COMMIT));
  }

  /** The member is the only one of its version, so its successor has the other. */
  private void failOverFrom(int ordinal) throws InterruptedException {
    String pod = "shop-" + ordinal;
    String annotate = "kubectl annotate -n shop statefulset/shop setkeeper.io/member-" + ordinal;
    newCli.type(annotate + "='{\"priority\": 2}'");
    recording.await("a write to " + pod, _ -> recording.primary().equals(pod));
    newCli.type(annotate + "-");
    TestSet.patiently("the default priority of " + pod)
        .until(() -> set.seen().member(pod).filter(it -> it.priority() == 1).isPresent());

    Duration length = Promises.LONGEST_STALL.plusSeconds(5);
    assertThat(
            faults.play(new Incident(FaultKind.NODE_OFF, true, 0, Duration.ZERO, length)).victims())
        .containsExactly(pod);

    oldCli.type(MANUAL.command("setkeeper status"));
    newCli.type(MANUAL.command("setkeeper status"));
  }

  private void restore(Terminal terminal, String name, Instant second) throws Exception {
    List<Job.Step> steps = new Owner(shop, recording).restoreANewSet(second::getEpochSecond);
    Job job = new Job(name, steps, shop, terminal, recording);
    job.advance(Optional.empty());
    assertThat(job.isFinished()).as(job.output()).isTrue();
  }
}
