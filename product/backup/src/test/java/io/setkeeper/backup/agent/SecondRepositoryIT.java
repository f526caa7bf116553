package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.SecondReport;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.log.KeyRequest;
import io.setkeeper.repository.restic.Inventory;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.repository.sharding.TopologyUpdate;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.ObjectStore;
import io.setkeeper.testkit.StoreKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The second repository and the change of passwords, with a real restic. */
@Tag("long")
@Needs(Need.RESTIC)
class SecondRepositoryIT {
  private static final String OF = "shop/mongo";

  @TempDir private Path directory = Path.of("");
  private final Map<String, String> environment =
      new HashMap<>(
          Map.of(BackupSettings.OF, OF, "RESTIC_PASSWORD", "one", "SECOND_RESTIC_PASSWORD", "two"));
  private Instant now = Instant.now();

  @BeforeEach
  void useDirectories() {
    environment.put("RESTIC_REPOSITORY", directory.resolve("a").toString());
    environment.put("SECOND_RESTIC_REPOSITORY", directory.resolve("b").toString());
  }

  private Repository open(Map<String, String> variables) {
    return new Repository(variables, OF, directory.resolve("test"));
  }

  private OpTime daysAgo(int days) {
    return new OpTime(1, now.minus(Duration.ofDays(days)).getEpochSecond(), 1);
  }

  private Path files(String content) throws IOException {
    Path files = Files.createDirectories(directory.resolve("files"));
    Files.writeString(files.resolve("data"), content);
    return files;
  }

  private BaseBackup backUp(int daysAgo) throws Exception {
    return open(environment)
        .save(files("day " + daysAgo), "rs", daysAgo(daysAgo), Optional.empty());
  }

  private void damagePacks(String repository) throws IOException {
    try (Stream<Path> packs = Files.walk(directory.resolve(repository).resolve("data"))) {
      for (Path pack : packs.filter(Files::isRegularFile).toList()) {
        byte[] bytes = Files.readAllBytes(pack);
        bytes[20] ^= 1;
        Files.delete(pack);
        Files.write(pack, bytes);
      }
    }
  }

  private SecondRepository second() {
    return new SecondRepository(
        new BackupSettings(environment), directory.resolve("work"), () -> false, () -> now);
  }

  private static boolean round(SecondRepository second) throws InterruptedException {
    return second.round(new SecondRepository.Source("rs", false, List.of()), _ -> {});
  }

  /** The keys of the first bucket may only read, so the copy takes no lock there. */
  @ParameterizedTest
  @MethodSource(StoreKind.ALL)
  void aBucketWithOtherKeysFollowsTheFirstAndOutlivesIt(StoreKind kind) throws Exception {
    try (ObjectStore other = kind.start()) {
      other.variables("second").forEach((name, value) -> environment.put("SECOND_" + name, value));
      Repository copy;
      try (ObjectStore s3 = kind.start()) {
        environment.putAll(s3.variables("first"));
        Repository first = open(environment);
        first.create();
        var _ = backUp(2);
        var _ = first.save(files("oplog"), "rs", daysAgo(3), daysAgo(1));
        environment.putAll(s3.readOnlyVariables("first"));
        SecondRepository second = second();
        assertThat(round(second)).isFalse();
        var _ = first.save(files("more oplog"), "rs", daysAgo(3), daysAgo(0));

        assertThat(round(second)).isFalse();

        assertThat(second.report())
            .isEqualTo(
                new SecondReport(
                    other.variables("second").getOrDefault("RESTIC_REPOSITORY", ""),
                    first.list().windows(),
                    0,
                    ""));
        copy = second.repository();
      }
      copy.restore(copy.list().copies().getFirst().id(), directory.resolve("restored"));
      assertThat(directory.resolve("restored/data")).hasContent("day 2");
    }
  }

  @Test
  void aDamagedBackupBlocksNoOtherAndTheSecondHasItsOwnRetention() throws Exception {
    environment.put("SECOND_SETKEEPER_BACKUP_KEEP", "5d");
    open(environment).create();
    BaseBackup damaged = backUp(1);
    damagePacks("a");
    List<BaseBackup> intact = List.of(backUp(4), backUp(3), backUp(2));
    SecondRepository second = second();

    for (int i = 0; i < 4; i++) {
      var _ = round(second);
    }

    assertThat(second.report().pending()).isEqualTo(1);
    assertThat(second.report().fault()).contains(damaged.id().substring(0, 8));

    open(environment).delete(List.of(damaged.id()));
    now = now.plus(Duration.ofDays(4));
    var _ = round(second);

    assertThat(second.report().fault()).isEmpty();
    assertThat(second.repository().list().copies())
        .map(BaseBackup::at)
        .containsExactly(intact.get(1).at(), intact.get(2).at());
    assertThat(open(environment).list().copies()).isEqualTo(intact);
  }

  @Test
  void aPasswordIsReplacedInRepeatableStepsUnlessAnotherSetNeedsIt() throws Exception {
    Repository first = open(environment);
    first.create();
    var _ = first.save(files("oplog"), "rs", daysAgo(1), daysAgo(0));
    RepositoryVariables former = new RepositoryVariables(environment);
    RepositoryVariables next = former.withPassword("next");
    KeyRequest add = new KeyRequest(KeyRequest.Action.ADD, false, "next", List.of());
    KeyRequest remove = new KeyRequest(KeyRequest.Action.REMOVE, false, "one", List.of(OF));

    add.run(former, directory);
    add.run(former, directory);
    assertThatThrownBy(() ->
            new KeyRequest(KeyRequest.Action.REMOVE, false, "one", List.of("other/mongo"))
                .run(next, directory))
        .hasMessage(KeyRequest.SHARED + OF);
    assertThat(directory.resolve("a/keys").toFile().list()).hasSize(2);
    remove.run(next, directory);
    remove.run(next, directory);

    assertThatThrownBy(first::list).hasMessageContaining("wrong password");
    assertThat(open(next.all()).list().segments()).hasSize(1);
  }

  @Test
  void theShardsAreUnknownThroughoutAnOutageButDamageHoldsNothingBack() throws Exception {
    Inventory first = new Inventory(open(environment));
    first.repository().create();
    first.saveTopology(
        files(""),
        "rs",
        new Topology("shop", List.of(new Topology.Shard("a", "a", 100)), List.of()));
    SecondRepository second = second();
    var _ = round(second);

    Files.move(directory.resolve("b"), directory.resolve("unmounted"));
    for (int i = 0; i < 4; i++) {
      var _ = round(second);
      assertThat(second.report().fault()).startsWith("the list of shards can't be read");
    }

    Files.move(directory.resolve("unmounted"), directory.resolve("b"));
    damagePacks("b");
    var _ = round(second);
    assertThat(second.cluster()).isEmpty();
    assertThat(second.report().fault()).isEmpty();
  }

  @Test
  void theShardsOfARecreatedFirstRepositoryAreCopiedOnlyWithTheirHistory() throws Exception {
    Topology history =
        new Topology(
            "shop",
            List.of(
                new Topology.Shard("a", "a", new Window(100, 400), List.of()),
                new Topology.Shard("b", "b", 200)),
            List.of());
    Topology fresh =
        new Topology(
            "shop",
            List.of(new Topology.Shard("b", "b", 400), new Topology.Shard("c", "c", 500)),
            List.of());
    Inventory first = new Inventory(open(environment));
    Inventory copy = new Inventory(first.repository().second().orElseThrow());
    first.repository().create();
    copy.repository().create();
    first.saveTopology(files(""), "rs", fresh);
    copy.saveTopology(files(""), "rs", history);
    SecondRepository second = second();

    var _ = round(second);
    assertThat(copy.list().getFirst().topologies()).hasSize(1);

    first.saveTopology(
        files(""),
        "rs",
        new TopologyUpdate(fresh).continuing(second.cluster().orElseThrow().topology(), 600));
    var _ = round(second);
    assertThat(copy.topology(copy.list().getFirst()).orElseThrow().shards())
        .map(Topology.Shard::set)
        .containsExactly("a", "b", "c");
  }
}
