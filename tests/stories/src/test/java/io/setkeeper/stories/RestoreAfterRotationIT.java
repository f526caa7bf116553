package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.TestCertificate;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.node.ObjectNode;

/** The restore of a second at which the set had another password, key file and CA. */
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL})
@Tag("long")
class RestoreAfterRotationIT {
  private static final String NEW_PASSWORD = "a-new-one";

  @RegisterExtension
  private final TestSet before = TestSet.inSandbox().secured().backups(BackupsBy.MODERNIZE).build();

  @Test
  void theRestoredSetIsHealthyWithThePresentPasswordKeyFileAndCertificates() {

    Instant second = before.orders().in("default").add("before");
    before.backups().awaitArchived(second);
    TestSet set = before.as("keeper:" + NEW_PASSWORD);
    replaceTheSecret(set);

    String said = set.cli().ok("restore", "--to=" + second, "--into=past", "--timeout=3m");

    assertThat(said)
        .contains(
            "Users and passwords were restored as they were at the target time",
            "rs0 is healthy: 3 members");
    assertThat(said.lines().toList().getLast()).startsWith("mongodb://");
    assertThat(set.orders().in("past").ids()).containsExactly("before");
  }

  /**
   * A restore takes only the Secret and the backups from the old set, so its members need not go
   * through the three rotations.
   */
  private static void replaceTheSecret(TestSet set) {
    Authority authority = Authority.named("another authority");
    TestCertificate members =
        authority.issue(
            "members,O=another",
            "*.mongo.default.svc.cluster.local",
            Instant.now().plus(Duration.ofDays(30)));
    ObjectNode patch = Json.object();
    patch
        .putObject("stringData")
        .put("password", NEW_PASSWORD)
        .put("key", "n".repeat(64))
        .put("ca", authority.pem())
        .put("pem", members.combinedPem());
    set.kubectl().ok("patch", "secret", "mongo-users", "--type=merge", "-p", patch.toString());
  }
}
