package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Commands on a set from {@code create} with one member, where a rolling restart takes least time.
 * The end-to-end tests of TLS and authentication add writers and interruptions.
 */
@Needs(Need.MONGOD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SingleMemberIT {
  @RegisterExtension private static final TestSet set = TestSet.inSandbox().stopped().build();

  private static final Cli setkeeper = set.cli();

  @BeforeAll
  static void up() {
    String files = set.folder().resolve("shop").toString();
    setkeeper.bare().ok("create", "shop", "-n", "default", "--replicas=1", "-o", files);
    setkeeper.up("-f", files);
  }

  @Test
  @Order(1)
  void theSetIsFoundInAllNamespacesOfTheSandboxsKubeconfig() {
    Path kubeconfig = Path.of(setkeeper.ok("kubeconfig"));

    assertThat(setkeeper.at("--kubeconfig=" + kubeconfig).ok("status", "--all-namespaces"))
        .containsPattern("default +shop");
  }

  @Test
  @Order(2)
  void aFollowedLogShowsWhatHappensAfterTheCommandHasStarted() {
    try (MongoClient client = MongoClients.create(setkeeper.ok("uri", "--login"))) {
      var lines =
          setkeeper.linesUntil(
              line -> {
                if (line.contains("Waiting for connections")) {
                  client.getDatabase("shop").createCollection("followed");
                }
                return line.contains("shop.followed");
              },
              Run.SHORT,
              "logs",
              "shop-0",
              "--container=mongo",
              "--follow");

      assertThat(lines.getLast()).contains("shop.followed");
    }
  }

  @Test
  @Order(3)
  void aNewCaReplacesTheFormerOneInTwoCalls() {
    String former = set.secret("shop-tls", "ca.crt").strip();

    setkeeper.ok("rotate", "certificates", "--new-ca");
    assertThat(set.secret("shop-tls", "ca.crt").strip()).contains(former).isNotEqualTo(former);

    setkeeper.ok("rotate", "certificates");
    assertThat(set.secret("shop-tls", "ca.crt")).doesNotContain(former);
  }

  @Test
  @Order(4)
  void tlsBecomesOptionalIsRequiredAgainAndIsDisabled() {
    setkeeper.ok("tls", "off", "--for-clients");
    assertThat(mongodCommand()).contains("preferTLS");

    setkeeper.ok("tls", "on", "--require");
    assertThat(mongodCommand()).contains("requireTLS");

    setkeeper.ok("tls", "off");
    assertThat(mongodCommand()).doesNotContainPattern("(allow|prefer|require)TLS");
  }

  @Test
  @Order(5)
  void authenticationIsDisabledAndAClientWritesWithoutCredentials() {
    setkeeper.ok("auth", "off", "--accept-double-writes");

    var _ = set.orders().add("anonymous");
    assertThat(set.orders().ids()).containsExactly("anonymous");
    assertThat(mongodCommand()).doesNotContain("--keyFile");
  }

  /** The command line of the running mongod. */
  private static String mongodCommand() {
    return set.pod("shop-0").getSpec().getContainers().getFirst().getCommand().toString();
  }
}
