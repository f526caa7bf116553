package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.system.FileTree;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Needs(Need.RESTIC)
class PendingUploadIT {
  @Test
  void placeholdersDoNotBecomeABaseBackupIfTheRepositoryHasLostTheUpload(@TempDir Path directory)
      throws Exception {
    Path stored = directory.resolve("repository");
    Repository repository = create(directory);
    Path data = Files.createDirectory(directory.resolve("data"));
    Files.writeString(data.resolve("collection-1.wt"), "orders");
    PendingUpload upload = PendingUpload.of(repository, data, Map.of("collection-1.wt", 6L));
    assertThat(repository.list().ids()).isEmpty();

    FileTree.delete(stored.resolve("index"));
    Files.createDirectory(stored.resolve("index"));
    Path rest = Files.createDirectory(directory.resolve("rest"));

    assertThatThrownBy(() -> upload.complete(rest, "rs", new OpTime(1, 100, 1), Optional.empty()))
        .isInstanceOf(BackupFailure.class);
    assertThat(repository.list().ids()).isEmpty();
    assertThat(PendingUpload.leftovers(repository)).hasSize(1);
  }

  @Test
  void thousandsOfFilesBecomeABaseBackupWithoutTheOthersInTheirDirectory(@TempDir Path directory)
      throws Exception {
    Repository repository = create(directory);
    Path data = directory.resolve("db[1]");
    Files.createDirectories(data.resolve("db"));
    Files.writeString(data.resolve("db/history"), "use shop");
    Map<String, Long> sizes = new HashMap<>(Map.of("dropped.wt", 1L, "shortened.wt", 2L));
    Files.writeString(data.resolve("shortened.wt"), "1");
    for (int i = 0; i < 25_000; i++) {
      String name = "collection-%d-1234567890123456789.wt".formatted(i);
      sizes.put(name, Files.size(Files.writeString(data.resolve(name), name)));
    }
    Path rest = Files.createDirectory(directory.resolve("rest"));

    PendingUpload upload = PendingUpload.of(repository, data, sizes);
    BaseBackup copy = upload.complete(rest, "rs", new OpTime(1, 100, 1), Optional.empty());

    assertThat(upload.names()).hasSize(25_000).allMatch(it -> it.startsWith("collection-"));
    assertThat(repository.contents().files(copy.id())).hasSize(25_000);
    assertThat(repository.contents().files(PendingUpload.leftovers(repository).getFirst()))
        .as("the pending snapshot, which has the shortened file too")
        .hasSize(25_001);
  }

  private static Repository create(Path directory) throws InterruptedException {
    String address = directory.resolve("repository").toString();
    Repository repository =
        new Repository(
            Map.of("RESTIC_REPOSITORY", address, "RESTIC_PASSWORD", "secret"),
            "shop/mongo",
            directory.resolve("work"));
    repository.create();
    return repository;
  }
}
