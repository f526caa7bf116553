package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoSecurityException;
import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Users who are revoked before, between and after the switches of an in-place restore. */
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL})
@Tag("long")
class RevokedUsersIT {
  @RegisterExtension
  private static final TestSet set =
      TestSet.inSandbox().secured().backups(BackupsBy.MODERNIZE).build();

  @Test
  void aRevokedUserIsLockedOnBothSidesAndTheOthersKeepWorking() {
    Stream.of("kept", "early", "staged", "restored").forEach(RevokedUsersIT::create);
    Instant target = set.orders().add("wanted");
    var _ = set.orders().add("accident");
    run("{updateUser: 'early', pwd: 'other'}");
    create("later");

    assertThat(set.cli().run("restore", "--in-place", "--to=" + target, "--timeout=3m").all())
        .contains("Locked the revoked user early@admin", "The switch was not confirmed");
    run("{dropUser: 'staged'}");
    assertThat(set.cli().ok("restore", "--in-place", "--yes", "--timeout=3m"))
        .contains("are locked in the restored data", "Locked the revoked user staged@admin");
    assertThat(admitted()).containsExactly("kept", "restored");

    run("{updateUser: 'restored', pwd: 'other'}");
    assertThat(set.cli().ok("restore", "--in-place", "--back", "--timeout=3m"))
        .contains("are locked in the previous data")
        .containsOnlyOnce("Locked the revoked user")
        .contains("changeUserPassword(\"restored\"");
    assertThat(admitted()).containsExactly("kept", "later");
    assertThat(IntStream.range(0, 3).mapToObj(RevokedUsersIT::usersHash).distinct()).hasSize(1);
    try (MongoClient client = set.connect()) {
      assertThat(
              client
                  .getDatabase("local")
                  .getCollection("oplog.rs")
                  .countDocuments(Document.parse("{op: 'u', 'o._id': 'admin.restored'}")))
          .as("the lock for the archive")
          .isPositive();
    }
  }

  private static void create(String user) {
    run("{createUser: '%s', pwd: 'then', roles: []}".formatted(user));
  }

  private static void run(String command) {
    try (MongoClient client = set.connect()) {
      client.getDatabase("admin").runCommand(Document.parse(command));
    }
  }

  private static String usersHash(int member) {
    try (MongoClient client = set.connect(member)) {
      return client
          .getDatabase("admin")
          .runCommand(Document.parse("{dbHash: 1, collections: ['system.users']}"))
          .getString("md5");
    }
  }

  private static List<String> admitted() {
    String uri = set.cli().ok("uri");
    return Stream.of("kept", "early", "staged", "restored", "later")
        .filter(it -> accepts(it, uri))
        .toList();
  }

  private static boolean accepts(String user, String uri) {
    try (MongoClient client = set.as(user + ":then").connect(uri)) {
      client.getDatabase("admin").runCommand(new Document("ping", 1));
      return true;
    } catch (MongoSecurityException refused) {
      return false;
    }
  }
}
