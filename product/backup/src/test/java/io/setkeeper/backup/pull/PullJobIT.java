package io.setkeeper.backup.pull;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.isolated.PullProtocol;
import io.setkeeper.repository.isolated.PullState;
import io.setkeeper.repository.restic.Inventory;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.system.FileTree;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.ObjectStore;
import io.setkeeper.testkit.StoreKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Needs(Need.RESTIC)
class PullJobIT {
  @TempDir private Path directory = Path.of("");
  private PullFixture set;

  @BeforeEach
  void createRepositories() throws Exception {
    set = new PullFixture(directory);
  }

  @ParameterizedTest
  @MethodSource(StoreKind.ALL)
  @Tag("long")
  void nothingExpiresAfterTheSourceHasLostBackupsUntilThatIsAcknowledged(StoreKind kind)
      throws Exception {
    try (ObjectStore first = kind.start();
        ObjectStore second = kind.start()) {
      set.production.putAll(first.variables("shop"));
      set.environment.putAll(first.readOnlyVariables("shop"));
      second
          .variables("isolated")
          .forEach((name, value) -> set.environment.put(PullProtocol.ISOLATED + name, value));
      set.source().create();
      BaseBackup oldest = set.runForADay();
      assertThat(set.pull()).as("%s", set.errors).isZero();

      set.source().delete(set.source().list().ids());
      for (int day = 0; day < 4; day++) {
        var _ = set.runForADay();
        assertThat(set.pull()).isEqualTo(1);
        assertThat(set.errors.getFirst())
            .contains(
                "changed suspiciously",
                "it has lost backups of shop/mongo from 2 January 2027 11:59:00");
      }
      assertThat(set.isolated().list().copies()).hasSize(5);

      assertThat(set.pull(PullProtocol.ACKNOWLEDGE)).isZero();
      assertThat(set.pull(PullProtocol.VERIFY)).as("%s", set.errors).isZero();
      assertThat(set.isolated().list().copies())
          .map(BaseBackup::at)
          .hasSize(4)
          .doesNotContain(oldest.at());
    }
  }

  @Test
  @Tag("long")
  void aDeletedRestoredSetDoesNotFailThePullButAnotherSetDoes() throws Exception {
    var _ = set.runForADay();
    assertThat(set.pull()).as("%s", set.errors).isZero();

    runBriefly("shop-past/mongo", "{'setkeeper.io/restored-from': 'shop'}");
    var _ = set.runForADay();
    assertThat(set.pull()).as("%s", set.errors).isZero();

    runBriefly("crm/mongo", "{}");
    var _ = set.runForADay();
    assertThat(set.pull()).isEqualTo(1);
    assertThat(set.errors.getFirst()).contains("crm/mongo").doesNotContain("shop-past");
  }

  @Test
  @Tag("long")
  void aShorterRetentionAppliesOnlyOnceItIsAcknowledged() throws Exception {
    set.environment.put(PullProtocol.KEEP, "60d");
    BaseBackup oldest = set.runForADay();
    assertThat(set.pull()).as("%s", set.errors).isZero();

    set.environment.put(PullProtocol.KEEP, "1d");
    for (int day = 0; day < 4; day++) {
      var _ = set.runForADay();
      assertThat(set.pull()).as("%s", set.errors).isZero();
    }
    set.environment.remove(PullProtocol.KEEP);
    assertThat(set.pull(PullProtocol.ACKNOWLEDGE)).isZero();
    assertThat(set.received().state().flatMap(PullState::kept)).contains(Retention.parse("60d"));
    assertThat(set.isolated().list().copies()).hasSize(5);

    set.environment.put(PullProtocol.KEEP, "1d");
    assertThat(set.pull(PullProtocol.ACKNOWLEDGE)).isZero();
    assertThat(set.pull(PullProtocol.VERIFY)).as("%s", set.errors).isZero();
    assertThat(set.isolated().list().copies()).map(BaseBackup::at).doesNotContain(oldest.at());
  }

  private void runBriefly(String statefulSet, String labels) throws Exception {
    Repository own = set.source(statefulSet);
    OpTime now = set.ago(Duration.ZERO);
    var _ = own.save(set.files("oplog"), "other", set.ago(Duration.ofHours(1)), now);
    var _ = own.save(set.files("data"), "other", set.ago(Duration.ofMinutes(1)), Optional.empty());
    var _ =
        new Inventory(own)
            .save(
                Files.createTempDirectory(directory, "description"),
                new Description("", "other", now.seconds(), now.seconds(), "0a", Optional.empty()),
                "{statefulSet: {metadata: {labels: %s}}}".formatted(labels));
  }

  @Test
  void aSourceThatStopsOrCannotBeReadFailsTheRunOnlyMeanwhile() throws Exception {
    var _ = set.runForADay();
    assertThat(set.pull()).as("%s", set.errors).isZero();

    set.now = set.now.plus(Duration.ofHours(1));
    assertThat(set.pull()).isEqualTo(1);
    assertThat(set.errors.getFirst())
        .isEqualTo("The source has stopped: the backups of shop/mongo end at 2027-01-02T11:59:59Z");
    set.environment.put("RESTIC_PASSWORD", "changed");
    assertThat(set.pull()).isEqualTo(1);
    assertThat(set.errors.getFirst()).contains("The source can't be read", "wrong password");

    set.environment.put("RESTIC_PASSWORD", "one");
    var _ =
        set.source()
            .save(set.files("more"), "rs", set.ago(Duration.ofHours(1)), set.ago(Duration.ZERO));
    assertThat(set.pull()).as("%s", set.errors).isZero();
  }

  @Test
  void aDamagedOrMisdatedSnapshotIsNamedAndBlocksNoOther() throws Exception {
    BaseBackup damaged =
        set.source()
            .save(set.files("damaged"), "rs", set.ago(Duration.ofHours(1)), Optional.empty());
    try (Stream<Path> packs = Files.walk(directory.resolve("source/data"))) {
      for (Path pack : packs.filter(Files::isRegularFile).toList()) {
        byte[] bytes = Files.readAllBytes(pack);
        bytes[20] ^= 1;
        Files.delete(pack);
        Files.write(pack, bytes);
      }
    }
    BaseBackup intact = set.runForADay();
    BaseBackup future =
        set.source()
            .save(set.files("future"), "rs", set.ago(Duration.ofDays(-1)), Optional.empty());

    assertThat(set.pull()).isEqualTo(1);

    assertThat(set.errors.getFirst())
        .contains(future.id().substring(0, 8) + " is dated in the future");
    assertThat(set.errors.get(1)).contains(damaged.id().substring(0, 8) + " can't be copied");
    assertThat(set.isolated().list().copies()).map(BaseBackup::at).containsExactly(intact.at());
  }

  @Test
  void aCutoffHidesWhatArrivedLater() throws Exception {
    var _ = set.runForADay();
    assertThat(set.pull()).isZero();
    List<Window> before = set.isolated().list().windows();
    long cutoff = set.now.getEpochSecond() + 1;
    var _ = set.runForADay();
    assertThat(set.pull()).isZero();
    assertThat(set.received().unstamped()).isEmpty();
    assertThat(set.isolated().list().windows()).isNotEqualTo(before);

    set.environment.put(Repository.RECEIVED_BEFORE, Long.toString(cutoff));

    assertThat(set.isolated().list().windows()).isEqualTo(before);
    assertThat(new Inventory(set.isolated()).list().getFirst().backups().windows())
        .isEqualTo(before);
  }

  @Test
  @Tag("long")
  void neitherAnotherSetsRepositoryNorAVanishedIsolatedOneIsUsedInSilence() throws Exception {
    var _ = set.runForADay();
    var _ = set.isolated().save(set.files("own"), "rs", set.ago(Duration.ZERO), Optional.empty());
    assertThat(set.pull()).isEqualTo(1);
    assertThat(set.errors)
        .singleElement()
        .asString()
        .contains("backups that no pull has put there");
    assertThat(set.received().receipts()).isEmpty();

    FileTree.delete(directory.resolve("isolated"));
    assertThat(set.pull()).isZero();
    FileTree.delete(directory.resolve("isolated"));
    assertThat(set.pull()).isEqualTo(1);
    assertThat(set.errors).singleElement().asString().contains("--acknowledge");
    assertThat(directory.resolve("isolated")).doesNotExist();

    assertThat(set.pull(PullProtocol.ACKNOWLEDGE)).isZero();
    assertThat(set.pull()).isZero();
  }

  /** restic would take the isolated repository for the source's cache, and delete its packs. */
  @Test
  void aSourceWhoseIdIsThePathOfTheIsolatedRepositoryErasesNothing() throws Exception {
    var _ = set.runForADay();
    assertThat(set.pull()).isZero();
    var _ = set.runForADay();
    set.forgeTheSourcesId();

    assertThat(set.pull()).as("%s", set.errors).isZero();

    assertThat(directory.resolve("isolated/version")).as("a file of restic's cache").doesNotExist();
    assertThat(set.isolated().list().copies()).hasSize(2);
  }

  @Test
  void productionsPasswordIsRefusedForTheIsolatedRepository() throws Exception {
    set.environment.put("ISOLATED_RESTIC_PASSWORD", "one");

    assertThat(set.pull()).isEqualTo(2);

    assertThat(set.errors)
        .singleElement()
        .asString()
        .contains("Choose another ISOLATED_RESTIC_PASSWORD");
  }
}
