package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The tests of load and disk faults on the reference set that must cause neither an election nor a
 * restart. An application writes during each.
 */
@Tag("long")
@Tag("cluster")
@Isolated("it keeps all cores busy")
@ResourceLock(Nodes.LOCK)
@Needs({Need.PYMONGO, Need.RESTIC, Need.S3})
@ClusterNeeds({ClusterNeeds.Thing.WORKERS, ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.BACKUPS})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BusyDiskIT {
  /** The oplog gets 5 % of a volume. With this size, it holds ten minutes of the heavy writes. */
  private static final String OPTIONS =
      "--storage 50Gi --backup-work-volume none --storage-class " + DiskFault.STORAGE_CLASS;

  private static final String LOAD = "load";
  private static final int DOCUMENT_BYTES = 20_000;

  private final Target target = Target.fromProperties();

  private Nodes nodes;
  private Bucket bucket;
  private ReferenceSet shop;
  private TestSet set;
  private Terminal terminal;
  private Application application;

  @BeforeAll
  void install(@TempDir Path directory) throws IOException {
    nodes = Nodes.up();
    bucket = new Bucket(target.node().orElseThrow(), directory);
    shop = ReferenceSet.of(TestSet.in(target, "busy-disk", "shop"));
    set = shop.members();
    terminal = Terminal.open(set, directory);
    new Installation.Created(terminal, bucket, OPTIONS).install(target);
    new ApplicationPod(set).loadImage(directory);
    awaitHealthy();
    shop.awaitArchive(Instant.EPOCH);
    application = new Application(set);
    var _ = application.start(DOCUMENT_BYTES);
  }

  @AfterAll
  void remove() {
    try (Nodes _ = nodes;
        Bucket _ = bucket;
        TestSet _ = set) {
      System.out.println(terminal.run("setkeeper history -n shop").all());
    }
  }

  @Test
  void heavyWritesWithABackupAndIndexBuildsOnABusyMachineCauseNoElectionOrRestart()
      throws Exception {
    nothingIsElectedOrRestarted(
        "heavy writes",
        () -> {
          try {
            new ApplicationPod(set).start(LOAD, ApplicationPod.documented(), List.of("load"));
            BusyLoops.during(this::backUpHalfway);
            TestSet.patiently("an index build").until(() -> loadReports("indexed") > 0);
            assertThat(set.pod(LOAD).getStatus().getPhase()).isEqualTo("Running");
            System.out.printf(
                "Figures: heavy writes: %d thousand documents, %d index builds, %d errors%n",
                loadReports("replaced"), loadReports("indexed"), loadReports("failed"));
          } finally {
            set.delete(LOAD);
          }
        });
  }

  private void backUpHalfway() throws InterruptedException {
    TestSet.patiently("the heavy writes").until(() -> loadReports("replaced") > 0);
    Instant end = Instant.now().plus(BusyLoops.LENGTH);
    Thread.sleep(BusyLoops.LENGTH.dividedBy(2));
    long requested = Instant.now().getEpochSecond();
    // `backup now` would also wait for the restore test, which takes very long under this load.
    set.backups().request();
    TestSet.patiently("a base backup")
        .until(() -> set.backups().report().path("copied").asLong(0) >= requested);
    keepUntil(end);
  }

  /** The number of lines in the load's log that start with this word. */
  private long loadReports(String word) {
    String log = set.client().pods().inNamespace(set.namespace()).withName(LOAD).getLog();
    return log.lines().filter(line -> line.startsWith(word)).count();
  }

  @Test
  void whenAllDisksStallForAMinuteItIsOnlyReported() throws Exception {
    List<String> pods = List.copyOf(set.ids().keySet());
    nothingIsElectedOrRestarted(
        "all disks stall",
        () -> {
          try (DiskFault _ = DiskFault.stall(set, pods)) {
            Instant end = Instant.now().plus(Duration.ofMinutes(1));
            TestSet.patiently("a status that names all disks")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() -> {
                  Run status = terminal.run("setkeeper status -n shop");
                  assertThat(status.out().replaceAll("\\s+", " "))
                      .containsPattern("disks? ha(s|ve) stalled")
                      .contains(pods);
                  assertThat(status.exitCode()).isEqualTo(1);
                });
            keepUntil(end);
          }
        });
  }

  /** A primary steps down only after its disk has been slow for two minutes. */
  @Test
  void aPrimaryWhoseDiskIsSlowForHalfAMinuteStaysPrimary() throws Exception {
    nothingIsElectedOrRestarted(
        "a slow disk",
        () -> {
          try (DiskFault _ = DiskFault.slow(set, List.of(set.primary()))) {
            Thread.sleep(Duration.ofSeconds(30));
          }
        });
  }

  /** Lets a disturbance last for the rest of its time. */
  private static void keepUntil(Instant end) throws InterruptedException {
    Thread.sleep(Duration.between(Instant.now(), end));
  }

  private void nothingIsElectedOrRestarted(String name, Scenario trouble) throws Exception {
    awaitHealthy();
    Map<String, Long> terms = set.terms();
    Map<String, String> containers = shop.containers();
    application.awaitWrites();
    var _ = application.takeLongestStall();

    trouble.run();

    awaitHealthy();
    assertThat(set.terms()).as("the members' terms").isEqualTo(terms);
    assertThat(shop.containers()).isEqualTo(containers);
    application.awaitWrites();
    assertThat(application.missingIn(shop.database("shop"))).as("lost writes").isEmpty();
    System.out.printf(
        "Figures: %s: longest stall %d ms%n", name, application.takeLongestStall().toMillis());
  }

  private void awaitHealthy() {
    shop.awaitRollouts();
    terminal.type("setkeeper status -n shop --wait --timeout 10m");
  }
}
