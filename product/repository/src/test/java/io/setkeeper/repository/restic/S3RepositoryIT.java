package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.S3Server;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The repository in a real S3 server. */
@Needs({Need.RESTIC, Need.S3})
class S3RepositoryIT {
  private static final String SET = "6b06ee4c1e690628ad44c896";
  private static final OpTime AT = new OpTime(1, 1_797_000_000L, 1);
  @TempDir private Path directory = Path.of("");

  private Repository repository(Map<String, String> storage, Map<String, String> more) {
    Map<String, String> environment = new HashMap<>(storage);
    environment.put("RESTIC_PASSWORD", "secret");
    environment.putAll(more);
    return new Repository(environment, "shop/mongo", directory.resolve("work"));
  }

  @Test
  void aBucketBehindAPrivateAuthorityTakesACopyAndGivesItBack() throws Exception {
    Authority authority = Authority.named("company");
    Map<String, String> trust = Map.of("RESTIC_CACERT", authority.ca(directory).toString());
    Path files = Files.createDirectories(directory.resolve("files"));
    Files.writeString(files.resolve("data"), "hello");
    try (S3Server s3 = S3Server.startWithTls(authority)) {
      Repository repository = repository(s3.variables("shop"), trust);
      assertThat(repository.open()).isEqualTo(Backups.NONE);
      BaseBackup copy = repository.save(files, SET, AT, Optional.empty());

      assertThat(repository.list().copies()).containsExactly(copy);
      repository.restore(copy.id(), directory.resolve("restored"));
      assertThat(directory.resolve("restored/data")).hasContent("hello");
      assertThatThrownBy(() -> repository(s3.variables("shop"), Map.of()).list())
          .hasMessageContaining("unknown authority: set RESTIC_CACERT");

      repository.delete(List.of(copy.id()));
      var _ = repository.prune();
      assertThat(repository.list()).isEqualTo(Backups.NONE);
    }
  }

  @Tag("long")
  @Test
  void keysThatMayOnlyReadCanListTheBackups() throws Exception {
    try (S3Server s3 = S3Server.start()) {
      repository(s3.variables("shop"), Map.of()).create();

      assertThat(repository(s3.readOnlyVariables("shop"), Map.of()).list()).isEqualTo(Backups.NONE);
    }
  }

  @Tag("long")
  @Test
  void aQuestionEndsWithTheCauseOfAnOutage() throws Exception {
    try (S3Server s3 = S3Server.start()) {
      s3.setAvailable(false);

      assertThatThrownBy(() -> repository(s3.variables("shop"), Map.of()).list())
          .hasMessageContaining("503");
    }
  }
}
