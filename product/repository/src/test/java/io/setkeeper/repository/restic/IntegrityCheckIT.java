package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.testkit.ArchiveDamage;
import io.setkeeper.testkit.BucketDamage;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The integrity check, with a real restic. */
@Needs(Need.RESTIC)
class IntegrityCheckIT {
  private static final String OF = "shop/shop";
  private static final Instant NOW = Instant.parse("2026-12-17T05:00:00Z");
  private static final List<Integrity.Affected> BEFORE_THE_SECOND_BACKUP =
      List.of(new Integrity.Affected(OF, new Window(100, 199)));
  @TempDir private Path directory = Path.of("");
  private final Map<String, String> variables =
      new HashMap<>(
          Map.of("RESTIC_PASSWORD", "secret", "PATH", System.getenv().getOrDefault("PATH", "")));

  @Test
  @Needs(Need.S3)
  void aFlippedByteInAnOldBackupIsReportedWithItsTimesUntilItIsRepaired() throws Exception {
    try (S3Server server = S3Server.start()) {
      variables.putAll(server.variables("shop"));
      IntegrityCheck check = continued(withFirstBackup());
      BucketDamage bucket = new BucketDamage(variables, directory);
      BucketDamage.Place place = bucket.inOldestBackup(OF);
      bucket.flip(place);

      Integrity found =
          check.run(Integrity.NONE, NOW, List.of(IntegrityCheck.partOf(place.pack())));

      assertThat(found.damage().orElseThrow().cause()).contains(place.pack(), "the base backup of");
      assertThat(found.damage().orElseThrow().affected()).contains(BEFORE_THE_SECOND_BACKUP);
      assertThat(found.due(NOW)).contains(IntegrityCheck.partOf(place.pack()));
      check.save(found);
      assertThat(check.load()).isEqualTo(found);

      bucket.flip(place);
      Integrity repaired = check.run(found, NOW);
      assertThat(repaired.damage()).isEmpty();
      assertThat(repaired.percent(NOW)).isEqualTo(100);
    }
  }

  @Test
  @Tag("long")
  void damagedMetadataIsFoundAlthoughItIsCachedAndAMissingRepositoryIsNoResult() throws Exception {
    Path root = directory.resolve("repository");
    variables.put("RESTIC_REPOSITORY", root.toString());
    Repository repository = withFirstBackup();
    Path tree = largestIn(root.resolve("data"));
    IntegrityCheck check = continued(repository);

    flip(tree);
    Integrity.Damage damage = check.run(Integrity.NONE, NOW).damage().orElseThrow();
    assertThat(damage.cause()).contains("tree ");
    assertThat(damage.affected()).contains(BEFORE_THE_SECOND_BACKUP);

    flip(largestIn(root.resolve("index")));
    Integrity unread = check.run(Integrity.NONE, NOW);
    assertThat(unread.damage().orElseThrow().text()).contains("index ", "times are unknown");
    assertThat(unread.percent(NOW)).isZero();

    Files.delete(root.resolve("config"));
    assertThatThrownBy(() -> check.run(Integrity.NONE, NOW, List.of(0)))
        .isInstanceOf(BackupFailure.class);
  }

  private Repository withFirstBackup() throws Exception {
    Repository repository = new Repository(variables, OF, directory.resolve("work"));
    repository.create();
    var _ = repository.save(files("first"), "rs", at(100), Optional.empty());
    return repository;
  }

  private IntegrityCheck continued(Repository repository) throws Exception {
    var _ = repository.save(files("second"), "rs", at(200), Optional.empty());
    var _ = repository.save(files("oplog"), "rs", at(90), at(300));
    return repository.integrity();
  }

  private Path files(String content) throws IOException {
    Path files = Files.createDirectory(directory.resolve(content));
    Files.writeString(files.resolve("WiredTiger.turtle"), content);
    return files;
  }

  private static OpTime at(long second) {
    return new OpTime(1, second, 1);
  }

  private static Path largestIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(Files::isRegularFile)
          .max(Comparator.comparingLong(it -> it.toFile().length()))
          .orElseThrow();
    }
  }

  private static void flip(Path file) throws IOException {
    new ArchiveDamage.Change("", NOW, file, 20).flip();
  }
}
