package io.setkeeper.backup.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.backup.disk.DataOwner;
import io.setkeeper.repository.BackupSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeedVolumeTest {
  private static final List<String> FILES =
      List.of("a.wt", "b.wt", "WiredTiger", "WiredTiger.turtle");

  @TempDir private Path data = Path.of("");

  @Test
  void aVolumeWithDataKeepsItAndNeedsNeitherTheSetNorTheRepository() throws Exception {
    var _ = prepared();
    Files.writeString(data.resolve("a.wt"), "own");
    List<String> said = new ArrayList<>();

    job("initiated", said).run();

    assertThat(said).isEmpty();
    assertThat(data.toFile().list()).containsExactly("a.wt");
    assertThat(data.resolve("a.wt")).hasContent("own");
  }

  @Test
  void theFirstMembersOfANewSetStartEmpty() throws Exception {
    List<String> said = new ArrayList<>();

    job("", said).run();

    assertThat(said).isEmpty();
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void nothingStaysOnTheWorkVolume(@TempDir Path work) throws Exception {
    Files.createDirectories(work.resolve("seed/restic"));

    var _ = new SeedJob(job("initiated", List.of()).settings(), work, _ -> {}).seed(List::of);

    assertThat(work).isEmptyDirectory();
  }

  @Test
  void aLostSetIsNotRestored() throws Exception {
    assertThat(job("initiated", new ArrayList<>()).seed(List::of).line())
        .endsWith("no other member with data is reachable");
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void anInterruptedAttemptBeginsAgainUntilTheThird() throws Exception {
    SeedVolume volume = prepared();

    assertThat(volume.open()).isTrue();
    assertThat(volume.begin()).isOne();
    assertThat(volume.files()).isEmptyDirectory();
    assertThat(volume.begin()).isEqualTo(2);
    assertThat(job("initiated", new ArrayList<>()).seed(List::of).line())
        .endsWith("interrupted 3 times");
    assertThat(data).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void anInterruptedMoveIsFinished(int moved) throws IOException {
    SeedVolume volume = prepared();
    Path complete = Files.move(volume.files(), volume.files().resolveSibling("complete"));
    for (String name : FILES.subList(0, moved)) {
      Files.move(complete.resolve(name), data.resolve(name));
    }

    assertThat(volume.open()).isFalse();

    assertThat(data.toFile().list()).containsExactlyInAnyOrderElementsOf(FILES);
  }

  @Test
  void aMoveIsAbandonedIfAMongodHasStartedMeanwhile() throws IOException {
    SeedVolume volume = prepared();
    Files.move(volume.files(), volume.files().resolveSibling("complete"));
    Files.writeString(data.resolve("WiredTiger.turtle"), "own");

    assertThat(volume.open()).isFalse();

    assertThat(data.toFile().list()).containsExactly("WiredTiger.turtle");
    assertThat(data.resolve("WiredTiger.turtle")).hasContent("own");
  }

  @Test
  void anImageWithoutTheUserOfMongodKeepsTheOwner() throws IOException {
    var _ = prepared();

    new SeedVolume(data, new DataOwner(Optional.of("no-such-user"))).commit();

    assertThat(data.toFile().list()).containsExactlyInAnyOrderElementsOf(FILES);
  }

  @Test
  void aMemberOfANewSetAsksNoOtherMember() throws Exception {
    assertThat(job("initiating", new ArrayList<>()).seed(List::of).line())
        .endsWith("the set is new");
  }

  private SeedVolume prepared() throws IOException {
    SeedVolume volume = new SeedVolume(data, new DataOwner(Optional.empty()));
    var _ = volume.begin();
    for (String name : FILES) {
      Files.writeString(volume.files().resolve(name), "seeded");
    }
    return volume;
  }

  private SeedJob job(String state, List<String> said) {
    return new SeedJob(
        new BackupSettings(
            Map.of(BackupSettings.DATA, data.toString(), "SETKEEPER_SEED_RECORD", state)),
        data,
        said::add);
  }

  @Test
  void aVolumeWithOnlyTheImagesMountPointsAndAShellsHistoryIsEmpty(@TempDir Path fresh)
      throws IOException {
    for (String directory : List.of("db", "configdb", ".mongodb/mongosh")) {
      Files.createDirectories(fresh.resolve(directory));
    }
    SeedVolume volume = new SeedVolume(fresh, new DataOwner(Optional.empty()));
    assertThat(volume.open()).isTrue();

    Files.writeString(fresh.resolve("db/WiredTiger"), "");
    assertThat(volume.open()).isFalse();
  }
}
