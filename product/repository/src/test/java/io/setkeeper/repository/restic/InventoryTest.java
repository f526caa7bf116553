package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.StoredSet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InventoryTest {
  private static final Description DESCRIPTION =
      new Description("d1", "rs", 100, 120, "ab12", MongoVersion.parse("8.0"));

  private static String snapshot(String id, String tags) {
    return "{\"id\": \"%s\", \"tags\": [\"%s\"]}".formatted(id, tags.replace(",", "\",\""));
  }

  private static InputStream list(String... snapshots) {
    return new ByteArrayInputStream(
        ("[" + String.join(",", snapshots) + "]").getBytes(StandardCharsets.UTF_8));
  }

  private static String description() {
    return snapshot("d1", Snapshots.tags("shop/mongo", "rs", Inventory.tags(DESCRIPTION)));
  }

  @Test
  void eachStatefulSetHasItsOwnSnapshotsAndThoseOfOtherProgramsDoNotCount() throws IOException {
    List<StoredSet> sets =
        Inventory.parse(
            list(
                description(),
                snapshot("c1", "of=shop/mongo,set=rs,copy=1.100.1"),
                snapshot("c2", "of=blog/db,set=other,copy=1.100.1"),
                snapshot("x1", "photos")),
            (_, _) -> true);

    assertThat(sets).extracting(StoredSet::of).containsExactly("blog/db", "shop/mongo");
    assertThat(sets.getFirst().descriptions()).isEmpty();
    assertThat(sets.getLast().descriptions()).containsExactly(DESCRIPTION);
    assertThat(sets.getLast().backups().copies()).extracting(BaseBackup::id).containsExactly("c1");
  }

  @Test
  void aDescriptionIsNoBackupNoOplogAndNoRestoreTest() throws IOException {
    assertThat(Snapshots.parse(list(description()), _ -> true)).isEqualTo(Backups.NONE);
  }

  @Test
  void aCopyFromBeforeTwoUpgradesNeedsAnOlderReleaseThanTheFirstDescriptionHas()
      throws IOException {
    StoredSet stored =
        Inventory.parse(
                list(
                    description(),
                    snapshot("c1", "of=shop/mongo,set=rs,copy=1.10.1,fcv=6.0"),
                    snapshot("o1", "of=shop/mongo,set=rs,oplog=1.5.1-1.50.1")),
                (_, _) -> true)
            .getFirst();

    assertThat(stored.releaseFor(20, Optional.empty())).isEqualTo(MongoVersion.parse("7.0"));
  }

  @Test
  void topologiesAreInTheOrderOfTheirTimesAndNoneHidesAnother() throws IOException {
    StoredSet stored =
        Inventory.parse(
                list(
                    snapshot("t1", "of=shop/config,topology=1800000000000"),
                    snapshot("t2", "of=shop/config,topology=1800000000000"),
                    snapshot("t3", "of=shop/config,topology=9999")),
                (_, _) -> true)
            .getFirst();

    assertThat(stored.topologies()).containsExactly("t3", "t1", "t2");
  }

  @Test
  void anIsolatedRepositoryListsEveryReplacedSegmentAlsoAfterAKilledPull() throws IOException {
    String[] snapshots = new String[4000];
    Arrays.setAll(
        snapshots,
        it ->
            snapshot(
                "o" + it,
                "of=shop/mongo,set=rs,oplog=1.1.1-1.%d.1%s"
                    .formatted(it + 2, it == 0 ? "" : ",received=5")));

    assertThat(Inventory.parse(list(snapshots), (_, _) -> true).getFirst().backups().segments())
        .hasSize(snapshots.length);
  }
}
