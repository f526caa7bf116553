package io.setkeeper.stories;

import static io.setkeeper.stories.BackedUpSet.isLocked;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Processes that end in the middle of a copy, while a client writes. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupCopyIT {
  @TempDir private static Path folder = Path.of("");
  private static BackedUpSet set = BackedUpSet.in(folder);

  @BeforeAll
  static void up() {
    set = BackedUpSet.in(folder);
    set.up(Cli.MONGOD);
  }

  @AfterAll
  static void down() {
    set.down();
  }

  @Test
  @Order(1)
  void aBackupProcessThatIsKilledAtEachStepLeavesNoLockNoProcessAndNoGap() throws Exception {
    try (Writer writer = Writer.start(set.setkeeper().ok("uri"), "killed");
        MongoClient member = set.client(2)) {
      kill(frozenWithTheLock(2));
      often().until(() -> !isLocked(member));
      set.awaitBackup(
          it -> it.path("trouble").asString("").contains("restore test did not finish"));
      for (String step : List.of("oplog=", "copy=", "--replSet")) {
        ProcessHandle backup = process("mongo-2", "backup");
        ProcessHandle child = child(backup, step);
        kill(backup);
        often().until(() -> !child.isAlive());
      }

      assertGoesOn(writer);
    }
  }

  @Test
  @Order(2)
  void theCopiedMemberIsScaledAwayAndAnotherOneGoesOn() throws Exception {
    try (Writer writer = Writer.start(set.setkeeper().ok("uri"), "scaled")) {
      set.setkeeper().ok("scale", "statefulset/mongo", "--replicas=4");
      Status.awaitHealthy(set.setkeeper(), status -> status.path("members").size() == 4);
      ProcessHandle backup = frozenWithTheLock(3);

      set.setkeeper().ok("scale", "statefulset/mongo", "--replicas=3");
      Status.awaitHealthy(set.setkeeper(), status -> status.path("members").size() == 3);
      signal("CONT", backup);

      assertGoesOn(writer);
    }
  }

  @Test
  @Order(3)
  void aPrimaryThatDiesDuringTheLockGetsASuccessor() throws Exception {
    try (Writer writer = Writer.start(set.setkeeper().ok("uri"), "failover");
        MongoClient member = set.client(2)) {
      ProcessHandle primary =
          process(Status.of(set.setkeeper()).path("primary").asString(), "mongo");
      ProcessHandle backup = frozenWithTheLock(2);

      kill(primary);
      often().until(() -> !isLocked(member));
      writer.awaitMore(20);
      signal("CONT", backup);

      assertGoesOn(writer);
    }
  }

  private static void assertGoesOn(Writer writer) {
    assertThat(writer.finish().missing()).isEmpty();
    assertThat(set.nextProof()).isEmpty();
    Status.awaitHealthy(set.setkeeper(), _ -> true);
    assertThat(set.setkeeper().ok("status")).doesNotContain("gap");
  }

  /** Stops a backup process while it has locked its member, as if the copy took long. */
  private static ProcessHandle frozenWithTheLock(int ordinal) {
    ProcessHandle backup = process("mongo-" + ordinal, "backup");
    try (MongoClient member = set.client(ordinal)) {
      while (true) {
        often().until(() -> isLocked(member));
        signal("STOP", backup);
        var _ = BackedUpSet.thisSecond();
        if (isLocked(member)) {
          return backup;
        }
        signal("CONT", backup);
      }
    }
  }

  private static ProcessHandle process(String pod, String container) {
    Function<JsonNode, Optional<ProcessHandle>> running =
        status -> Status.process(status, pod, container).flatMap(ProcessHandle::of);
    return running
        .apply(Status.await(set.setkeeper(), status -> running.apply(status).isPresent()))
        .orElseThrow();
  }

  /** Waits for a restic or a mongod with these words in its command line. */
  private static ProcessHandle child(ProcessHandle backup, String words) {
    return often()
        .pollInterval(Duration.ofMillis(200))
        .until(
            () ->
                backup
                    .children()
                    .filter(it -> it.info().commandLine().orElse("").contains(words))
                    .findAny(),
            Optional::isPresent)
        .orElseThrow();
  }

  private static void kill(ProcessHandle process) {
    process.destroyForcibly();
    process.onExit().join();
  }

  private static void signal(String name, ProcessHandle process) {
    BackedUpSet.run("sh", "-c", "kill -%s %d".formatted(name, process.pid()));
  }

  private static ConditionFactory often() {
    return await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofMillis(15));
  }
}
