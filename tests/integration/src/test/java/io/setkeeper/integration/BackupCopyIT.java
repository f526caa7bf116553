package io.setkeeper.integration;

import static io.setkeeper.fixture.Backups.isLocked;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.Signals;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** Processes that end in the middle of a base backup, while a client writes. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupCopyIT {
  @RegisterExtension
  private static final TestSet set = TestSet.inSandbox().backups(BackupsBy.UP).build();

  @Test
  @Order(1)
  void aBackupProcessThatIsKilledAtEachStepLeavesNoLockNoProcessAndNoGap() throws Exception {
    try (Writer writer = Writer.start(set.cli().ok("uri"), "killed");
        MongoClient member = set.connect(2)) {
      kill(frozenWithTheLock(2));
      often().until(() -> !isLocked(member));
      set.backups()
          .await(it -> it.path("trouble").asString("").contains("restore test did not finish"));
      for (String step : List.of("oplog=", "copy=", "--replSet")) {
        ProcessHandle backup = process("mongo-2", "backup");
        ProcessHandle child = child(backup, step);
        kill(backup);
        often().until(() -> !child.isAlive());
      }

      assertContinues(writer);
    }
  }

  @Test
  @Order(2)
  void theCopiedMemberIsScaledDownAndAnotherOneContinues() throws Exception {
    try (Writer writer = Writer.start(set.cli().ok("uri"), "scaled")) {
      set.cli().ok("scale", "statefulset/mongo", "--replicas=4");
      Status.awaitMembers(set.cli(), 4);
      ProcessHandle backup = frozenWithTheLock(3);

      set.cli().ok("scale", "statefulset/mongo", "--replicas=3");
      Status.awaitMembers(set.cli(), 3);
      Signals.sendIfAlive("CONT", backup.pid());

      assertContinues(writer);
    }
  }

  @Test
  @Order(3)
  void aPrimaryThatDiesDuringTheLockGetsASuccessor() throws Exception {
    try (Writer writer = Writer.start(set.cli().ok("uri"), "failover");
        MongoClient member = set.connect(2)) {
      ProcessHandle primary = process(Status.of(set.cli()).path("primary").asString(), "mongo");
      ProcessHandle backup = frozenWithTheLock(2);

      kill(primary);
      often().until(() -> !isLocked(member));
      writer.awaitMore(20);
      Signals.sendIfAlive("CONT", backup.pid());

      assertContinues(writer);
    }
  }

  private static void assertContinues(Writer writer) {
    assertThat(writer.finish().missing()).isEmpty();
    assertThat(set.backups().requestRestoreTest()).isEmpty();
    Status.awaitHealthy(set.cli(), _ -> true);
    assertThat(set.cli().ok("status")).doesNotContain("gap");
  }

  /** Stops a backup process while it has locked its member, as if the base backup took long. */
  private static ProcessHandle frozenWithTheLock(int ordinal) {
    ProcessHandle backup = process("mongo-" + ordinal, "backup");
    try (MongoClient member = set.connect(ordinal)) {
      while (true) {
        set.backups().request();
        often().until(() -> isLocked(member));
        Signals.sendIfAlive("STOP", backup.pid());
        var _ = Backups.thisSecond();
        if (isLocked(member)) {
          return backup;
        }
        Signals.sendIfAlive("CONT", backup.pid());
      }
    }
  }

  private static ProcessHandle process(String pod, String container) {
    Function<JsonNode, Optional<ProcessHandle>> running =
        status -> Status.process(status, pod, container).flatMap(ProcessHandle::of);
    return running
        .apply(Status.await(set.cli(), status -> running.apply(status).isPresent()))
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

  private static ConditionFactory often() {
    return await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofMillis(15));
  }
}
