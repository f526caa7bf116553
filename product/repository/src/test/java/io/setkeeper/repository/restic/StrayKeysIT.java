package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.S3Server;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two processes create one repository at once, with a real restic. */
@Tag("long")
@Needs({Need.RESTIC, Need.S3})
class StrayKeysIT {
  @TempDir private Path directory = Path.of("");

  private Map<String, String> environment(Map<String, String> storage) {
    Map<String, String> all = new HashMap<>(storage);
    all.put("RESTIC_PASSWORD", "secret");
    all.put("RESTIC_CACHE_DIR", directory.resolve("cache").toString());
    return all;
  }

  private Restic restic(Map<String, String> storage) {
    return new Restic(List.of("restic"), environment(storage), true);
  }

  private Restic inDirectory(String name) {
    return restic(Map.of("RESTIC_REPOSITORY", directory.resolve(name).toString()));
  }

  private List<Path> keys(String name) throws Exception {
    try (Stream<Path> keys = Files.list(directory.resolve(name).resolve("keys"))) {
      return keys.toList();
    }
  }

  /** Both get both keys, so restic is likely to try the wrong one first in one of them. */
  @Test
  void theKeyOfTheOtherCreationIsRemovedWhicheverComesFirst() throws Exception {
    var _ = inDirectory("one").run(directory, List.of("init"));
    var _ = inDirectory("two").run(directory, List.of("init"));
    Path one = keys("one").getFirst();
    Path two = keys("two").getFirst();
    Files.copy(one, two.resolveSibling(one.getFileName()));
    Files.copy(two, one.resolveSibling(two.getFileName()));

    new StrayKeys(inDirectory("one"), directory).remove();
    new StrayKeys(inDirectory("two"), directory).remove();

    assertThat(keys("one")).containsExactly(one);
    assertThat(keys("two")).containsExactly(two);
  }

  @Test
  void theKeyOfAnotherPasswordStays() throws Exception {
    var _ = inDirectory("one").run(directory, List.of("init"));
    Path password = Files.writeString(directory.resolve("password"), "of a colleague");
    var _ =
        inDirectory("one").run(directory, List.of("key", "add", "--new-password-file=" + password));

    new StrayKeys(inDirectory("one"), directory).remove();

    assertThat(keys("one")).hasSize(2);
  }

  @Test
  void aBucketThatTwoMembersOpenAtOnceHasOneKeyAndOpens() throws Exception {
    try (S3Server s3 = S3Server.start();
        ExecutorService members = Executors.newFixedThreadPool(2)) {
      // This creates the bucket.
      var _ = restic(s3.variables("shop/other")).run(directory, List.of("init"));
      Map<String, String> storage = s3.variables("shop/mongo");
      Repository repository = new Repository(environment(storage), "shop/mongo", directory);
      Callable<Boolean> opens =
          () -> {
            try {
              return repository.open().equals(Backups.NONE);
            } catch (BackupFailure triesAgainLater) {
              return false;
            }
          };

      assertThat(members.invokeAll(List.of(opens, opens)))
          .extracting(Future::resultNow)
          .contains(true);

      assertThat(restic(storage).run(directory, List.of("list", "keys")).lines()).hasSize(1);
      assertThat(restic(storage).run(directory, List.of("check"))).contains("no errors");
    }
  }
}
