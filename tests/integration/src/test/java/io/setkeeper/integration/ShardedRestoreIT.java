package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Bank;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A cluster with authentication and TLS is restored to a second in which money moved between two
 * shards. One of them has since been drained and deleted.
 */
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL})
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ShardedRestoreIT {
  private static final String FIRST = "shop-shard-0";
  private static final String SECOND = "shop-shard-1";
  private static final String TELLER = "teller";

  @RegisterExtension
  private static final TestSet set =
      TestSet.inSandbox().credentials("setkeeper:sesame").stopped().build();

  private final AtomicLong acknowledged = new AtomicLong();
  private final Cli setkeeper = set.cli();
  private final String repository = set.backups().repository().toString();
  private Instant second;
  private long before;
  private long after;

  @BeforeAll
  void aBankLosesAShard() throws IOException {
    up();
    try (MongoClient client = client(setkeeper.ok("uri"))) {
      client
          .getDatabase("admin")
          .runCommand(new Document("enableSharding", Bank.DATABASE).append("primaryShard", FIRST));
      Bank bank = new Bank(client);
      bank.open();
      bank.moveHalfTo(SECOND);
      assertThat(setkeeper.ok("backup", "now"))
          .contains("The cluster shop can be restored to any point in time");
      chooseASecondOfTransfers(bank);
    }
    set.kubectl().ok("annotate", "statefulset/" + SECOND, "setkeeper.io/drain=true");
    Awaitility.await()
        .atMost(Duration.ofMinutes(4))
        .pollInterval(Duration.ofSeconds(5))
        .until(
            this::windows,
            all ->
                all.path(all.size() - 1).path("shards").size() == 1
                    && all.valueStream().anyMatch(this::hasTheSecond));
    set.kubectl().ok("delete", "statefulset/" + SECOND);
  }

  /** Gives the files known passwords, and chunks that may move back at once. */
  private void up() throws IOException {
    Path files = set.directory().resolve("shop");
    Path secrets = files.resolve("private/secrets.yaml");

    setkeeper
        .bare()
        .ok("create", "shop", "--shards=2", "--replicas=1", "--routers=1", "-o", files.toString());

    Files.writeString(
        secrets, Files.readString(secrets).replaceAll("( password): .*", "$1: sesame"));

    for (String shard : List.of(FIRST, SECOND)) {
      Path file = files.resolve(shard + ".yaml");
      Files.writeString(
          file,
          Files.readString(file)
              .replaceFirst(
                  "( +- )\"--shardsvr\"", "$0\n$1--setParameter=orphanCleanupDelaySecs=0"));
    }
    setkeeper.up(
        "-f",
        secrets.toString(),
        "-f",
        files.toString(),
        "--backup",
        repository,
        "--backup-pause-writes");
    setkeeper.ok("status", "--wait", "--timeout=2m");
  }

  private void chooseASecondOfTransfers(Bank bank) {
    AtomicBoolean shouldContinue = new AtomicBoolean(true);
    CompletableFuture<Void> teller =
        CompletableFuture.runAsync(() -> {
          while (shouldContinue.get()) {
            bank.transfer(TELLER, acknowledged.get());
            acknowledged.incrementAndGet();
          }
        });
    try {
      before =
          Awaitility.await().atMost(Duration.ofMinutes(1)).until(acknowledged::get, it -> it > 5);
      second = Backups.thisSecond();
      after = acknowledged.get() + 1;
      Awaitility.await().atMost(Duration.ofMinutes(1)).until(acknowledged::get, it -> it > after);
    } finally {
      shouldContinue.set(false);
      teller.join();
    }
  }

  @Test
  @Order(1)
  void oneShardAloneIsRefused() {
    Run refused = setkeeper.run("restore", FIRST, "--to", second.toString());

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.out()).contains("can't be restored alone");
  }

  @Test
  @Order(2)
  void theClusterGetsBothShardsBackAndTheOriginalStaysAsItIs() {
    String said =
        setkeeper.ok(
            "restore", "--to", second.toString(), "--replicas=2", "--backups=off", "--timeout=2m");
    System.out.println(said);

    try (MongoClient copy = client(said.lines().toList().getLast());
        MongoClient original = client(setkeeper.ok("uri", "-n", "default"))) {
      assertHasTheSecond(copy);
      new Bank(copy).transfer("copy", 1);
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(hosts(copy))
                  .allMatch(it -> it.contains(",") && !it.contains(".default.")));
      assertThat(hosts(original)).singleElement().asString().contains(".default.");
      assertThat(new Bank(original).audit().transfers()).containsOnlyKeys(TELLER);
    }
  }

  @Test
  @Order(3)
  void aShardedCollectionReturnsFromBothShardsWithItsShardKey() {
    setkeeper.ok(
        "restore",
        "-n",
        "default",
        "--collection=bank.accounts",
        "--as=bank.past",
        "--to=" + second);

    try (MongoClient client = client(setkeeper.ok("uri", "-n", "default"))) {
      List<Long> balances =
          client
              .getDatabase(Bank.DATABASE)
              .getCollection("past")
              .find()
              .map(it -> it.getLong("balance"))
              .into(new ArrayList<>());
      assertThat(balances).hasSize(100);
      assertThat(balances.stream().mapToLong(it -> it).sum()).isEqualTo(Bank.SUM);
      assertThat(
              client
                  .getDatabase("config")
                  .getCollection("collections")
                  .find(new Document("_id", "bank.past")))
          .map(it -> it.get("key", Document.class))
          .containsExactly(new Document("_id", 1));
    }
  }

  @Test
  @Order(4)
  void anIsolatedRepositoryAloneOpensThatSecond() {
    String isolated = set.directory().resolve("isolated").toString();
    assertThat(
            setkeeper
                .bare()
                .with(Map.of("ISOLATED_RESTIC_PASSWORD", "isolated"))
                .ok(
                    "backup",
                    "pull",
                    "--from",
                    repository,
                    "--to",
                    isolated,
                    "--mongod",
                    Cli.MONGOD))
        .contains(
            "default/shop-config: ",
            "default/" + FIRST + ": ",
            "default/" + SECOND + ": ",
            "Restore test passed");
    setkeeper.ok("down", "--volumes", "--force");
    assertThat(setkeeper.ok("backup", "list", "--from", repository))
        .contains("cluster/shop of the namespace default")
        .doesNotContain("FAILED");

    try (Connected at =
        Connected.of(
            setkeeper.with(Map.of("RESTIC_PASSWORD", "isolated")),
            "at",
            second.toString(),
            "--from",
            isolated,
            "--mongod",
            Cli.MONGOD,
            "--login",
            "--timeout=2m")) {
      assertHasTheSecond(at.client());
    }
  }

  @Test
  @Order(5)
  void theRepositoryAloneGivesANewClusterWithANewPassword() {
    try (TestSet laptop = TestSet.inSandbox().stopped().start()) {
      List<String> said =
          laptop
              .cli()
              .ok(
                  "restore",
                  "--from",
                  repository,
                  "--to=" + second,
                  "--replicas=1",
                  "--mongod",
                  Cli.MONGOD,
                  "--timeout=5m")
              .lines()
              .toList();
      said.forEach(System.out::println);

      try (MongoClient copy = client(said.getLast(), newPassword(said))) {
        assertHasTheSecond(copy);
        new Bank(copy).transfer("copy", 1);
      }
    }
  }

  /** Runs the command that the restore has printed. */
  private static String newPassword(List<String> said) {
    String hint = "The user setkeeper has a new password. To read it: ";
    String line = said.stream().filter(it -> it.startsWith(hint)).findFirst().orElseThrow();
    return Run.of(new ProcessBuilder("sh", "-c", line.substring(hint.length()))).succeeded().out();
  }

  private void assertHasTheSecond(MongoClient client) {
    Bank.Audit audit = new Bank(client).audit();
    assertThat(audit.sum()).isEqualTo(Bank.SUM);
    assertThat(audit.wrongAccounts()).isEmpty();
    assertThat((long) audit.transfersOf(TELLER).size()).isBetween(before, after);
    assertThat(new Bank(client).accountsByShard()).containsOnlyKeys(FIRST, SECOND);
  }

  private JsonNode windows() {
    String said = setkeeper.ok("backup", "list", "-o", "json");
    return JsonMapper.shared()
        .readTree(said.substring(said.indexOf('{')))
        .at("/clusters/0/windows");
  }

  private boolean hasTheSecond(JsonNode window) {
    return window.path("from").asLong() <= second.getEpochSecond()
        && second.getEpochSecond() <= window.path("to").asLong();
  }

  private static List<String> hosts(MongoClient router) {
    return router
        .getDatabase("config")
        .getCollection("shards")
        .find()
        .map(it -> it.getString("host"))
        .into(new ArrayList<>());
  }

  private static MongoClient client(String uri) {
    return client(uri, "sesame");
  }

  private static MongoClient client(String uri, String password) {
    return MongoClients.create(uri.replace("mongodb://", "mongodb://setkeeper:" + password + "@"));
  }
}
