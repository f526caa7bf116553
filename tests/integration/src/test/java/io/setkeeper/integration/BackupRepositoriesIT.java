package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Changes of the repositories of a set that is declared as on a cluster. Each test continues with
 * the set that the one before it leaves.
 */
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL})
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupRepositoriesIT {
  @RegisterExtension
  private static final TestSet set = TestSet.inSandbox().backups(BackupsBy.MODERNIZE).build();

  private final Path second = set.directory().resolve("second");
  private final Path manifests = set.directory().resolve("manifests");
  private final Orders orders = set.orders().in("default");

  @Test
  @Order(1)
  void thePasswordIsRotatedAlthoughTheCommandIsKilledAtEachStep() {
    for (String step : List.of("Created secret/", "accepts both", "Replacing the pods")) {
      set.cli().killAt(step, "rotate", "backup-password");
    }
    String stop = set.refused("rotate", "backup-password").all();
    assertThat(set.cli().run("status").out()).contains("setkeeper rotate backup-password");
    String secret = stop.replaceFirst("(?s).*(mongo-backup-[-\\d]+password).*", "$1");
    assertThat(stop).contains("kubectl get secret " + secret, "--secret " + secret);
    assertThat(list(set.secret("mongo-backup-password", "RESTIC_PASSWORD")).all())
        .doesNotContain("is wrong");

    set.cli().killAt("Removed the previous", "rotate", "backup-password", "--secret=" + secret);
    assertThat(set.cli().ok("rotate", "backup-password", "--secret=" + secret))
        .contains("have the new password");

    assertThat(list(set.secret("mongo-backup-password", "RESTIC_PASSWORD")).all())
        .contains("is wrong");
    assertThat(list(set.secret(secret, "RESTIC_PASSWORD")).out()).contains("Restorable");
  }

  @Test
  @Order(2)
  void aSecondRepositoryIsAddedToTheSetAndItsManifests() {
    set.putSecret(
        "second", Map.of("RESTIC_REPOSITORY", second.toString(), "RESTIC_PASSWORD", "two"));
    assertThat(set.refused("backup", "copy", "--to=typo").all()).contains("no Secret 'typo'");
    var _ = orders.add("copied");

    assertThat(set.cli().ok("backup", "copy", "--to=second", "--filename=" + manifests))
        .contains("copies its backups to " + second);

    assertThat(manifests.resolve("statefulset-mongo.yaml")).content().contains("prefix: SECOND_");
    assertThat(set.cli().run("status").out()).contains("Second repository");
  }

  @Test
  @Order(3)
  void aRestoreReadsTheSecondRepositoryWhenTheFirstIsLost() throws IOException {
    long time = set.backups().report().at("/second/windows/0/to").asLong();
    Files.move(set.backups().repository(), set.directory().resolve("lost"));

    assertThat(
            set.cli()
                .ok("restore", "--to=@" + time, "--replicas=1", "--into=past", "--backups=off"))
        .contains("Reading the second repository");
    assertThat(set.cli().run("backup", "log").succeeded().all()).doesNotContain("this machine");

    set.client().namespaces().withName("past").delete();
  }

  @Test
  @Order(4)
  void theSecondRepositoryReplacesTheLostOneWithoutAGap() {
    Instant written = orders.add("during the outage");

    assertThat(set.cli().ok("backup", "move", "--to=second", "--force"))
        .contains("backs up to " + second, "secret/mongo-backup", "backup list --from ")
        .contains(
            "Keep those Secrets", "list them: restic_password=$(kubectl get secret mongo-backup-2");

    set.backups().awaitArchived(written);
    assertThat(set.backups().report().path("windows")).hasSize(1);
  }

  @Test
  @Order(5)
  void aBaseBackupIsNotTestedIfTheRestoreTestIsOff() {
    // As after modernize --no-restore-test, neither the pods nor a CronJob have the test.
    var _ =
        set.kubectl()
            .ok(
                "set",
                "env",
                "statefulset/mongo",
                "--containers=backup",
                "SETKEEPER_BACKUP_RESTORE_TEST_JOB-");
    var _ = set.kubectl().ok("rollout", "status", "statefulset/mongo");
    var _ = set.awaitConverged();
    String before = storedRestoreTests();

    assertThat(set.cli().ok("backup", "now")).contains("The restore test is disabled");

    assertThat(storedRestoreTests()).isEqualTo(before);
    assertThat(set.cli().run("status").out()).contains("The restore test is disabled.");
    assertThat(set.cli().ok("backup", "list")).contains("The restore test is disabled.");
  }

  private String storedRestoreTests() {
    return set.cli()
        .bare()
        .with(Map.of("RESTIC_PASSWORD", "two"))
        .ok("backup", "list", "--from=" + second)
        .lines()
        .filter(it -> it.contains("Last restore test"))
        .findFirst()
        .orElseThrow();
  }

  private Run list(String password) {
    return set.cli()
        .bare()
        .with(Map.of("RESTIC_PASSWORD", password))
        .run("backup", "list", "--from=" + set.backups().repository());
  }
}
