package io.setkeeper.backup.pull;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.isolated.PullProtocol;
import io.setkeeper.repository.isolated.ReceivedBackups;
import io.setkeeper.repository.restic.Inventory;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.system.FileTree;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pull with a real restic, and a clock that the test moves. */
@Tag("long")
@Needs(Need.RESTIC)
class PullJobIT {
  private static final String OF = "shop/mongo";

  @TempDir private Path directory = Path.of("");
  private final Map<String, String> production = new HashMap<>(Map.of("RESTIC_PASSWORD", "one"));
  private final Map<String, String> environment =
      new HashMap<>(
          Map.of(
              "RESTIC_PASSWORD",
              "one",
              "ISOLATED_RESTIC_PASSWORD",
              "two",
              PullProtocol.RESTORE_TEST,
              "false",
              PullProtocol.KEEP,
              "2d"));
  private final List<String> errors = new ArrayList<>();
  private Instant now = Instant.parse("2027-01-01T12:00:00Z");

  @BeforeEach
  void useDirectories() {
    production.put("RESTIC_REPOSITORY", directory.resolve("source").toString());
    environment.putAll(production);
    environment.put("ISOLATED_RESTIC_REPOSITORY", directory.resolve("isolated").toString());
    environment.put("PATH", System.getenv("PATH"));
  }

  private int pull(String... flags) throws InterruptedException {
    errors.clear();
    Map<String, String> all = new HashMap<>(environment);
    Stream.of(flags).forEach(it -> all.put(it, "true"));
    return new PullJob(new BackupSettings(all), directory.resolve("work"), () -> now, errors::add)
        .run();
  }

  private Repository source() {
    return new Repository(production, OF, directory.resolve("test"));
  }

  private Repository isolated() {
    return new Repository(
        new RepositoryVariables(environment).prefixed(PullProtocol.ISOLATED).all(),
        OF,
        directory.resolve("test"));
  }

  private ReceivedBackups received() throws InterruptedException {
    return new Inventory(isolated()).received();
  }

  private OpTime ago(Duration time) {
    return new OpTime(1, now.minus(time).getEpochSecond(), 1);
  }

  private Path files(String content) throws IOException {
    Path files = Files.createDirectories(directory.resolve("files"));
    Files.writeString(files.resolve("data"), content);
    return files;
  }

  /** Lets a day pass, with its oplog and a base backup. */
  private BaseBackup runForADay() throws Exception {
    now = now.plus(Duration.ofDays(1));
    var _ = source().save(files("oplog " + now), "rs", ago(Duration.ofDays(1)), ago(Duration.ZERO));
    return source().save(files("data " + now), "rs", ago(Duration.ofMinutes(1)), Optional.empty());
  }

  @Test
  @Needs({Need.RESTIC, Need.S3})
  void nothingExpiresAfterTheSourceHasLostBackupsUntilThatIsAcknowledged() throws Exception {
    try (S3Server first = S3Server.start();
        S3Server second = S3Server.start()) {
      production.putAll(first.variables("shop"));
      environment.putAll(first.readOnlyVariables("shop"));
      second
          .variables("isolated")
          .forEach((name, value) -> environment.put(PullProtocol.ISOLATED + name, value));
      source().create();
      BaseBackup oldest = runForADay();
      assertThat(pull()).as("%s", errors).isZero();

      source().delete(source().list().ids());
      for (int day = 0; day < 4; day++) {
        var _ = runForADay();
        assertThat(pull()).isEqualTo(1);
        assertThat(errors.getFirst())
            .contains(
                "changed suspiciously",
                "it has lost backups of shop/mongo from 2 January 2027 11:59:00");
      }
      assertThat(isolated().list().copies()).hasSize(5);

      assertThat(pull(PullProtocol.ACKNOWLEDGE)).isZero();
      assertThat(pull(PullProtocol.VERIFY)).as("%s", errors).isZero();
      assertThat(isolated().list().copies())
          .map(BaseBackup::at)
          .hasSize(4)
          .doesNotContain(oldest.at());
    }
  }

  @Test
  void aSourceThatStopsOrCannotBeReadFailsTheRunOnlyMeanwhile() throws Exception {
    source().create();
    var _ = runForADay();
    assertThat(pull()).as("%s", errors).isZero();

    now = now.plus(Duration.ofHours(1));
    assertThat(pull()).isEqualTo(1);
    assertThat(errors.getFirst())
        .isEqualTo("The source has stopped: the backups of shop/mongo end at 2027-01-02T11:59:59Z");
    environment.put("RESTIC_PASSWORD", "changed");
    assertThat(pull()).isEqualTo(1);
    assertThat(errors.getFirst()).contains("The source can't be read", "wrong password");

    environment.put("RESTIC_PASSWORD", "one");
    var _ = source().save(files("more"), "rs", ago(Duration.ofHours(1)), ago(Duration.ZERO));
    assertThat(pull()).as("%s", errors).isZero();
  }

  @Test
  void aDamagedOrMisdatedSnapshotIsNamedAndBlocksNoOther() throws Exception {
    source().create();
    BaseBackup damaged =
        source().save(files("damaged"), "rs", ago(Duration.ofHours(1)), Optional.empty());
    FileTree.delete(directory.resolve("source/data"));
    BaseBackup intact = runForADay();
    BaseBackup future =
        source().save(files("future"), "rs", ago(Duration.ofDays(-1)), Optional.empty());

    assertThat(pull()).isEqualTo(1);

    assertThat(errors.getFirst()).contains(future.id().substring(0, 8) + " is dated in the future");
    assertThat(errors.get(1)).contains(damaged.id().substring(0, 8) + " can't be copied");
    assertThat(isolated().list().copies()).map(BaseBackup::at).containsExactly(intact.at());
  }

  @Test
  void aCutoffHidesWhatArrivedLater() throws Exception {
    source().create();
    var _ = runForADay();
    assertThat(pull()).isZero();
    List<Window> before = isolated().list().windows();
    long cutoff = now.getEpochSecond() + 1;
    var _ = runForADay();
    assertThat(pull()).isZero();
    assertThat(received().unstamped()).isEmpty();
    assertThat(isolated().list().windows()).isNotEqualTo(before);

    environment.put(Repository.RECEIVED_BEFORE, Long.toString(cutoff));

    assertThat(isolated().list().windows()).isEqualTo(before);
    assertThat(new Inventory(isolated()).list().getFirst().backups().windows()).isEqualTo(before);
  }

  @Test
  void neitherAnotherSetsRepositoryNorAVanishedIsolatedOneIsUsedInSilence() throws Exception {
    source().create();
    var _ = runForADay();
    isolated().create();
    var _ = isolated().save(files("own"), "rs", ago(Duration.ZERO), Optional.empty());
    assertThat(pull()).isEqualTo(1);
    assertThat(errors).singleElement().asString().contains("backups that no pull has put there");
    assertThat(received().receipts()).isEmpty();

    FileTree.delete(directory.resolve("isolated"));
    assertThat(pull()).isZero();
    FileTree.delete(directory.resolve("isolated"));
    assertThat(pull()).isEqualTo(1);
    assertThat(errors).singleElement().asString().contains("--acknowledge");
    assertThat(directory.resolve("isolated")).doesNotExist();

    assertThat(pull(PullProtocol.ACKNOWLEDGE)).isZero();
    assertThat(pull()).isZero();
  }

  @Test
  void productionsPasswordIsRefusedForTheIsolatedRepository() throws Exception {
    environment.put("ISOLATED_RESTIC_PASSWORD", "one");

    assertThat(pull()).isEqualTo(2);

    assertThat(errors)
        .singleElement()
        .asString()
        .contains("Choose another ISOLATED_RESTIC_PASSWORD");
  }
}
