package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoException;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Twenty minutes of the reference set in which its owner types nothing. Its certificates last 12
 * minutes, an import outgrows its volumes, one member's files are damaged, and another falls off
 * the oplog. Only the CronJob of {@code create} looks after it.
 */
@Tag("long")
@Tag("cluster")
@Needs({Need.PYMONGO, Need.RESTIC, Need.S3})
@ClusterNeeds({ClusterNeeds.Thing.WORKERS, ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.BACKUPS})
@ResourceLock(Nodes.LOCK)
class UnattendedIT {
  private static final Duration LENGTH = Duration.ofMinutes(20);
  private static final Duration PATIENCE = Duration.ofMinutes(30);
  private static final String OPTIONS =
      "--storage-class sized --storage 1Gi --max-storage 4Gi --expansion-interval 2m --auto-rebuild --certificate-lifetime 12m --maintenance-schedule '* * * * *'";
  private static final int IMPORTED_DOCUMENT_BYTES = 192 * 1024;

  private final Target target = Target.fromProperties();
  private final ReferenceSet shop = ReferenceSet.of(TestSet.in(target, "unattended", "shop"));
  private final TestSet set = shop.members();
  private final Application application = new Application(set);
  private final Volumes volumes = new Volumes(set);
  private Instant begun = Instant.now();

  @Test
  void certificatesAreRenewedVolumesGrowAndMembersAreRebuiltWithoutAFailedWrite(
      @TempDir Path directory) throws IOException {
    try (Nodes _ = Nodes.up();
        Bucket bucket = new Bucket(target.node().orElseThrow(), directory);
        TestSet _ = set) {
      Terminal terminal = Terminal.open(set, directory);
      Installation installation =
          new Installation.Created(terminal, bucket, OPTIONS, List.of("--oplogSize=128"));
      installation.install(target);
      new ApplicationPod(set).loadImage(directory);
      terminal.type("setkeeper status -n shop --wait --timeout 10m");
      try {
        leaveItAlone();
      } finally {
        System.out.println(
            terminal.run("setkeeper history -n shop\nsetkeeper status -n shop").all());
      }
      terminal.type("setkeeper status -n shop --wait --timeout 10m");
      installation.applyAgain();
    }
  }

  private void leaveItAlone() throws IOException {
    var _ = application.start(IMPORTED_DOCUMENT_BYTES);
    var _ = application.start();
    begun = Instant.now();
    String primary = set.primary();
    List<String> secondaries =
        set.ids().keySet().stream().filter(it -> !it.equals(primary)).toList();
    Map<String, String> untouched = shop.containers();
    untouched.keySet().removeIf(it -> !it.startsWith(primary + "/"));

    damage(secondaries.getFirst());
    suspendDuringTheImport(secondaries.getLast());
    await(
        "larger volumes for all members",
        () -> set.ids().keySet().stream().allMatch(this::hasGrown));
    watchTheSidecarsMemory();
    await("the last certificate in use", new MemberCertificates(shop)::isServed);
    long end = Instant.now().getEpochSecond();
    await("an oplog archive up to now", () -> Backups.reaches(set.backups().report(), end));

    application.awaitWrites();
    assertThat(application.missingIn(shop.database("shop"))).as("lost writes").isEmpty();
    assertThat(shop.containers()).containsAllEntriesOf(untouched);
    assertThat(shop.events("CertificateRenewed")).hasSizeGreaterThanOrEqualTo(2);
    assertThat(shop.events("MemberRebuilt")).hasSize(2);
    assertThat(shop.events("MongodEnded")).noneMatch(it -> it.contains("volume is full"));
    figure("longest stall %d ms".formatted(application.takeLongestStall().toMillis()));
  }

  private void damage(String pod) throws IOException {
    String volume = volumes.pvc(pod).getMetadata().getUid();
    volumes.damage(pod);
    awaitRebuild(pod, volume, "damaged");
  }

  private void suspendDuringTheImport(String pod) {
    String volume = volumes.pvc(pod).getMetadata().getUid();
    ContainerProcess mongod = ContainerProcess.of(set.pod(pod), "mongo");
    List<Pod> others =
        set.pods().stream().filter(it -> !it.getMetadata().getName().equals(pod)).toList();
    // Otherwise its sidecar would have it restarted before it is too stale.
    set.annotate("failover.setkeeper.io/stall-timeout", "off");
    mongod.suspend();
    Instant suspended = Instant.now();
    await(
        "oplogs that have rolled over",
        () -> others.stream().map(this::oplogStart).allMatch(suspended::isBefore));
    await(
        "an expansion", () -> others.stream().anyMatch(it -> hasGrown(it.getMetadata().getName())));
    application.stop();
    assertThat(shop.events("MemberRebuildStarted"))
        .as("a silent member is left alone")
        .noneMatch(it -> it.contains(pod));
    mongod.signal("KILL");
    awaitRebuild(pod, volume, "too stale");
  }

  private void awaitRebuild(String pod, String volume, String cause) {
    await(
        "the rebuild of %s, which is %s".formatted(pod, cause),
        () -> shop.events("MemberRebuilt").stream().anyMatch(it -> it.contains(pod)));
    set.awaitWhole(3, 3);
    assertThat(volumes.pvc(pod).getMetadata().getUid()).isNotEqualTo(volume);
    assertThat(shop.events("MemberRebuildStarted"))
        .filteredOn(it -> it.contains(pod) && it.contains(cause))
        .hasSize(1);
  }

  /**
   * Compares the start and the end of the last third, because a new JVM grows while it warms up.
   */
  private void watchTheSidecarsMemory() {
    Duration third = LENGTH.dividedBy(3);
    await("the last third", () -> Instant.now().isAfter(begun.plus(LENGTH).minus(third)));
    Map<String, String> containers = shop.containers();
    Map<String, Long> before = sidecarMemory();
    Instant end = Instant.now().plus(third);
    await("the end", () -> Instant.now().isAfter(end));
    assertThat(shop.containers()).isEqualTo(containers);
    sidecarMemory()
        .forEach((pod, now) ->
            assertThat(now)
                .as("KiB of the sidecar of %s", pod)
                .isLessThan(before.getOrDefault(pod, 0L) * 11 / 10));
  }

  private Map<String, Long> sidecarMemory() {
    Map<String, Long> all = new TreeMap<>();
    set.pods()
        .forEach(it ->
            all.put(
                it.getMetadata().getName(), ContainerProcess.of(it, "setkeeper").residentKiB()));
    figure("the sidecars' memory in KiB " + all);
    return all;
  }

  private Instant oplogStart(Pod pod) {
    Document first =
        set.mongods()
            .database(pod, "local")
            .getCollection("oplog.rs")
            .find()
            .projection(new Document("wall", 1))
            .first();
    return first == null ? Instant.MIN : first.getDate("wall").toInstant();
  }

  private boolean hasGrown(String pod) {
    return volumes.exceeds(pod, "1Gi");
  }

  private void await(String what, Callable<Boolean> condition) {
    TestSet.patiently(what)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofSeconds(5))
        .ignoreExceptionsMatching(
            e -> e instanceof KubernetesClientException || e instanceof MongoException)
        .until(condition);
    figure(what);
  }

  private void figure(String text) {
    System.out.printf(
        "Figures: unattended, after %d s: %s%n",
        Duration.between(begun, Instant.now()).toSeconds(), text);
  }
}
