package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.BucketDamage;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** A byte that changes in the oldest base backup of a set, which no restore test reads again. */
final class FlippedByte {
  private FlippedByte() {}

  /**
   * Changes the byte, expects {@code status} to name the affected times, and changes it back. The
   * warning stays until the next check. It takes one base backup, or two before the first restore
   * test.
   *
   * @param bucket the set's repository, with its current password
   */
  static void isReported(Terminal terminal, TestSet set, Bucket bucket) throws IOException {
    String backupNow = new Page("docs/backup/configure.md").command("setkeeper backup now");
    if (!set.backups().report().has("proof")) {
      terminal.type(backupNow);
    }
    Map<String, String> variables = new HashMap<>(bucket.forWriting());
    variables.put("RESTIC_REPOSITORY", bucket.address());
    BucketDamage damage = new BucketDamage(variables, terminal.shell().directory());
    String of = set.namespace() + "/" + set.name();
    BucketDamage.Place place = damage.inOldestBackup(of);
    damage.flip(place);

    terminal.type(backupNow);

    String status =
        TestSet.patiently("the damage in the status")
            .pollDelay(Duration.ofSeconds(10))
            .pollInterval(Duration.ofSeconds(5))
            .until(
                () -> terminal.run("setkeeper status -n shop").out().replaceAll("\\s+", " "),
                it -> it.contains("repository is damaged"));
    assertThat(status)
        .contains(
            place.pack(),
            "%s from %s to ".formatted(of, place.backup()),
            "100% of the repository was read",
            "A restore would take about");
    damage.flip(place);
  }
}
