package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.TestCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The restore of a second at which the set had another password, key file and CA. */
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL})
@Tag("long")
class RestoreAfterRotationIT {
  @TempDir private Path folder = Path.of("");

  @AfterEach
  void down() {
    SecuredSet.down(folder);
  }

  @Test
  void theRestoredSetIsHealthyWithThePresentPasswordKeyFileAndCertificates() throws IOException {
    SecuredSet before = SecuredSet.up(folder);
    Instant second = before.order("before");
    Status.await(
        before.setkeeper(),
        status -> status.at("/backup/restorable/to").asLong(0) >= second.getEpochSecond());
    SecuredSet set = new SecuredSet(folder, "a-new-one");
    replaceTheSecret(set);

    String said = set.setkeeper().ok("restore", "--to=" + second, "--into=past", "--timeout=3m");

    assertThat(said)
        .contains(
            "Users and passwords were restored as they were at the target time",
            "rs0 is healthy: 3 members");
    assertThat(said.lines().toList().getLast()).startsWith("mongodb://");
    assertThat(set.orders("past")).containsExactly("before");
  }

  /**
   * A restore takes only the Secret and the backups from the old set, so its members need not go
   * through the three rotations.
   */
  private static void replaceTheSecret(SecuredSet set) {
    Authority authority = Authority.named("another authority");
    TestCertificate members =
        authority.issue(
            "members,O=another",
            "*.mongo.default.svc.cluster.local",
            Instant.now().plus(Duration.ofDays(30)));
    ObjectNode patch = Json.object();
    patch
        .putObject("stringData")
        .put("password", set.password())
        .put("key", "n".repeat(64))
        .put("ca", authority.pem())
        .put("pem", members.combinedPem());
    set.kubectl("patch", "secret", "mongo-users", "--type=merge", "-p", patch.toString());
  }
}
