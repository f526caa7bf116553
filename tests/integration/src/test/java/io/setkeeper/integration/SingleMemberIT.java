package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoCommandException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.server.ServerProcess;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Shell;
import io.setkeeper.testkit.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.node.ObjectNode;

/**
 * Commands on a set from {@code create} with one member, where a rolling restart takes least time.
 * The end-to-end tests of upgrades, TLS and authentication add writers and interruptions.
 */
@Needs({Need.MONGOD, Need.FORMER_MONGOD, Need.KUBECTL})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SingleMemberIT {
  private static final String MEMBER_NAMES = "*.shop.default.svc.cluster.local";

  @RegisterExtension private static final TestSet set = TestSet.inSandbox().stopped().build();

  private static final Cli setkeeper = set.cli();

  @BeforeAll
  static void up() {
    String files = set.directory().resolve("shop").toString();
    String former = "--mongodb-image=" + InstalledVersion.of(Need.FORMER_MONGOD);
    setkeeper.bare().ok("create", "shop", "-n", "default", "--replicas=1", former, "-o", files);
    setkeeper.ok(
        "up", "--detach", "--timeout=180", "--mongod=" + Need.FORMER_MONGOD.program(), "-f", files);
  }

  @Test
  @Order(0)
  void anUpgradeIsRolledBackRepeatedAndFinished() {
    String[] upgrade = {
      "upgrade", "--to=" + InstalledVersion.of(Need.MONGOD), "--mongod=" + Cli.MONGOD
    };
    setkeeper.ok(upgrade);

    assertThat(setkeeper.ok("upgrade", "--back")).contains("again");
    assertThat(setkeeper.ok("status"))
        .contains("MongoDB " + InstalledVersion.of(Need.FORMER_MONGOD));

    setkeeper.ok(upgrade);
    assertThat(setkeeper.ok("upgrade", "--finish")).contains("with all its features");
    assertThat(setkeeper.ok("status")).contains("MongoDB " + InstalledVersion.of(Need.MONGOD));
  }

  @Test
  @Order(1)
  void theSetIsFoundInAllNamespacesOfTheSandboxsKubeconfig() {
    Path kubeconfig = Path.of(setkeeper.ok("kubeconfig"));

    assertThat(setkeeper.at("--kubeconfig=" + kubeconfig).ok("status", "--all-namespaces"))
        .containsPattern("default +shop");
  }

  @Test
  @Order(1)
  void connectGivesItsCommandAConnectionStringForThisMachine() {
    assertThat(set.clusterCli().ok("connect", "--", "printenv", "MONGODB_URI"))
        .containsPattern("mongodb://.*127\\.0\\.0\\.1:\\d+");
  }

  @Test
  @Order(1)
  void theSidecarsReportGivesTheSameStatusAsAQueryOfItsMongod() {
    TestSet.patiently("the same status from both sources")
        .untilAsserted(() -> {
          ObjectNode reported = (ObjectNode) Status.of(set.clusterCli());
          ObjectNode queried =
              Json.parse(set.clusterCli().run("status", "--direct", "-o", "json").out());
          assertThat(Json.text(reported, "source")).isEqualTo("sidecars");
          assertThat(reported.at("/vitals/certificateExpiry"))
              .isEqualTo(queried.at("/vitals/certificateExpiry"));
          // The free space of the machine's disk differs in each reading.
          List<String> varying = List.of("source", "vitals", "warnings");
          assertThat(reported.remove(varying).toPrettyString())
              .isEqualTo(queried.remove(varying).toPrettyString());
        });
  }

  @Test
  @Order(1)
  void aPasswordThatWasChangedInMongoDbIsFoundAlthoughTheSidecarIsStillConnected() {
    TestSet.patiently("a status from the sidecar")
        .until(() -> Status.of(set.clusterCli()).has("source"));
    String user = set.secret("shop-auth", "username");
    String password = set.secret("shop-auth", "password");
    try (MongoClient client = MongoClients.create(adminUri())) {
      MongoDatabase admin = client.getDatabase("admin");
      admin.runCommand(new Document("updateUser", user).append("pwd", "changed by hand"));
      String status = set.clusterCli().run("status").out();
      admin.runCommand(new Document("updateUser", user).append("pwd", password));
      assertThat(status).contains("rejects the sidecar's password");
    }
  }

  @Test
  @Order(1)
  @Needs(Need.MONGOSH)
  void thePrintedCommandsOfAdviseAddAMissingIndexAndAbortALongTransaction() {
    try (MongoClient client = MongoClients.create(adminUri());
        ClientSession session = client.startSession()) {
      MongoDatabase database = client.getDatabase("reports");
      MongoCollection<Document> visits = database.getCollection("it's visits");
      MongoCollection<Document> carts = database.getCollection("carts");
      carts.insertOne(new Document());
      client
          .getDatabase("admin")
          .runCommand(Document.parse("{setParameter: 1, transactionLifetimeLimitSeconds: 900}"));
      session.startTransaction();
      carts.insertOne(session, new Document());
      visits.insertMany(
          IntStream.range(0, 50_000).mapToObj(i -> new Document("by", "u" + i)).toList());
      database.runCommand(Document.parse("{profile: 0, slowms: 1}"));
      String advice =
          TestSet.patiently("both findings")
              .until(
                  () -> {
                    for (int i = 0; i < 50; i++) {
                      assertThat(visits.find(new Document("by", "private"))).isEmpty();
                    }
                    return setkeeper.ok("advise", "--all");
                  },
                  it ->
                      it.contains("index-missing: ")
                          && it.contains("transaction-long: ")
                          && !it.contains("Not read"));
      database.runCommand(Document.parse("{profile: 0, slowms: 100}"));
      assertThat(advice).doesNotContain("private", "getLog");

      Shell shell = Shell.of(setkeeper);
      shell.follow(advice, "uri=", "killSessions");
      shell.follow(advice, "uri=", "createIndex");

      assertThatThrownBy(session::commitTransaction).isInstanceOf(MongoCommandException.class);
      assertThat(setkeeper.ok("advise", "-o", "json"))
          .doesNotContain("index-missing", "transaction-long");
      database.drop();
    }
  }

  private static String adminUri() {
    String user = set.secret("shop-auth", "username");
    String password = set.secret("shop-auth", "password");
    return setkeeper
        .ok("uri", "--login")
        .replaceFirst("//[^@]*@([^/]*)/.*", "//%s:%s@$1/admin".formatted(user, password));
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
  void theMemberRestartsWithANewKeyFileAndAGivenPassword() throws IOException {
    String key = set.secret("shop-auth", "key");
    String uid = set.pod("shop-0").getMetadata().getUid();
    Path password = Files.writeString(set.directory().resolve("password"), "battery-staple\n");

    assertThat(setkeeper.ok("rotate", "key-file")).contains("with the new key");
    assertThat(set.pod("shop-0").getMetadata().getUid()).isNotEqualTo(uid);
    assertThat(
            setkeeper
                .reading(password)
                .run("rotate", "password", "--password-stdin")
                .succeeded()
                .all())
        .contains("with the new password")
        .doesNotContain("battery-staple");

    assertThat(set.secret("shop-auth", "key")).doesNotContain(key);
    try (MongoClient client = set.as("setkeeper:battery-staple").connect()) {
      assertThat(client.listDatabaseNames()).contains("admin");
    }
  }

  @Test
  @Order(5)
  void tlsBecomesOptionalIsRequiredAgainAndIsDisabled() {
    setkeeper.ok("tls", "off", "--for-clients");
    assertThat(mongodCommand()).contains("preferTLS");

    setkeeper.ok("tls", "on", "--require");
    assertThat(mongodCommand()).contains("requireTLS");

    setkeeper.ok("tls", "off");
    assertThat(mongodCommand()).doesNotContainPattern("(allow|prefer|require)TLS");
  }

  @Test
  @Order(6)
  void authenticationIsDisabledAndAClientWritesWithoutCredentials() {
    setkeeper.ok("auth", "off", "--for-clients", "--accept-double-writes");
    assertThat(mongodCommand()).contains("--keyFile", "--transitionToAuth");

    setkeeper.ok("auth", "off", "--accept-double-writes");

    var _ = set.orders().add("anonymous");
    assertThat(set.orders().ids()).containsExactly("anonymous");
    assertThat(mongodCommand()).doesNotContain("--keyFile");
  }

  @Test
  @Order(7)
  void authenticationIsEnabledOnceTheRiskForWritesIsAccepted() {
    setkeeper.ok("auth", "off", "--accept-double-writes");
    set.kubectl().ok("delete", "secret", "shop-auth", "--ignore-not-found");
    try (MongoClient client = set.connect()) {
      client.getDatabase("admin").runCommand(new Document("dropAllUsersFromDatabase", 1));
    }

    assertThat(set.refused("auth", "on", "--require").all())
        .contains("no other member can take over", "--accept-double-writes");

    assertThat(setkeeper.ok("auth", "on", "--require", "--accept-double-writes"))
        .containsSubsequence(
            "can be applied twice", "Created the Secret", "clients must authenticate");
    assertThat(setkeeper.ok("status")).contains("Warning: TLS is disabled");
    assertThatThrownBy(set.orders()::ids).hasMessageContaining("requires authentication");
  }

  @Test
  @Order(8)
  void aCertificateForAnotherNameIsRefused() {
    Authority other = Authority.named("other");
    set.putSecret(
        "other",
        Map.of("ca.crt", other.pem(), "tls-combined.pem", other.memberPem("db.example.com")));

    assertThat(set.refused("tls", "on", "--secret", "other").all())
        .contains("lacks the name " + MEMBER_NAMES);
  }

  @Test
  @Order(9)
  void aGivenCertificateEnablesTlsAndIsRenewedWithoutARestart() {
    Authority issuer = Authority.named("issuer");
    TestCertificate first = issuer.issue("member", MEMBER_NAMES);
    set.putSecret("given", Map.of("ca.crt", issuer.pem(), "tls-combined.pem", first.combinedPem()));

    setkeeper.ok("tls", "on", "--secret=given", "--clients-without-certificates");
    assertThat(mongodCommand()).contains("preferTLS", "--tlsAllowConnectionsWithoutCertificates");
    assertThat(certificateExpiry()).isEqualTo(first.certificate().getNotAfter().toInstant());

    List<String> pods = set.uids();
    TestCertificate next =
        issuer.issue("member", MEMBER_NAMES, Instant.now().plus(Duration.ofDays(200)));
    setkeeper.ok(
        "rotate",
        "certificates",
        "--certificate=" + next.write(set.directory().resolve("next.pem")));
    assertThat(certificateExpiry()).isEqualTo(next.certificate().getNotAfter().toInstant());
    assertThat(set.uids()).isEqualTo(pods);
  }

  @Test
  @Order(10)
  void tlsIsEnabledWithANewCa() {
    setkeeper.ok("tls", "off");
    set.kubectl().ok("delete", "secret", "shop-tls", "shop-ca", "--ignore-not-found");

    assertThat(setkeeper.ok("tls", "on"))
        .containsSubsequence("Created the Secret shop-ca", "--tlsMode preferTLS", "--require");
    assertThat(mongodCommand()).contains("preferTLS");
  }

  @Test
  void theSandboxsServerLeadsItsOwnSession() {
    String pid =
        Long.toString(ServerProcess.require(new StateDirectory(setkeeper.state())).process().pid());

    assertThat(Run.of(new ProcessBuilder("ps", "-o", "sid=", "-p", pid), Run.SHORT).out().strip())
        .isEqualTo(pid);
  }

  /** The expiry of the certificate that mongod has loaded. */
  private static Instant certificateExpiry() {
    String credentials =
        set.secret("shop-auth", "username") + ":" + set.secret("shop-auth", "password");
    try (MongoClient client = set.as(credentials).connect()) {
      return client
          .getDatabase("admin")
          .runCommand(new Document("serverStatus", 1))
          .get("security", Document.class)
          .getDate("SSLServerCertificateExpirationDate")
          .toInstant();
    }
  }

  /** The command of mongod's container in the running pod. */
  private static String mongodCommand() {
    return set.pod("shop-0").getSpec().getContainers().getFirst().getCommand().toString();
  }
}
