package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.Route;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Bank;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The life of a sharded cluster under a {@link Bank}. It begins as the recipe's set with backups,
 * and each set has three members.
 */
@Isolated
@Tag("long")
@Tag("cluster")
@Tag("sharding")
@ClusterNeeds({ClusterNeeds.Thing.NODE, ClusterNeeds.Thing.RELEASES, ClusterNeeds.Thing.BACKUPS})
class ShardedBankIT {
  private static final String FIRST = "rs0";
  private static final String SECOND = "mongo-shard-1";
  private static final String DIRECT = "direct";
  private static final String ROUTED = "routed";
  private static final String COPY = "bank-copy";

  private final Target target = Target.fromProperties();
  @TempDir private Path directory = Path.of("");
  private Releases releases;
  private TestSet set;
  private Cli setkeeper;
  private List<Long> directTransfers = List.of();

  /**
   * A second to restore.
   *
   * @param before the transfers that were acknowledged before it began
   * @param lastBegun the last transfer that can have begun before it ended
   */
  private record Second(Instant time, List<Long> before, long lastBegun) {}

  @BeforeEach
  void applyTheRecipe() throws IOException {
    releases = Releases.of(target);
    Target former = target.withMongod(releases.images().get(releases.images().size() - 2));
    set =
        TestSet.inNamespace("bank")
            .on(former)
            .backups()
            .changing(ShardedBankIT::copyOnlyAtNight)
            .start();
    setkeeper = set.clusterCli();
  }

  @AfterEach
  void end() {
    if (set != null) {
      set.close();
    }
  }

  @Test
  void theSumStaysRightThroughConversionGrowthKillsUpgradeDrainAndRestore() throws Exception {
    step("the set", this::openTheBank);
    convert();
    try (Writer writer = Route.toRouters(set).startTransfers(ROUTED)) {
      step("a second shard", this::addAShard);
      step("half of the accounts", this::spreadTheAccounts);
      step("a copy of each set", () -> setkeeper.ok("backup", "now"));
      step("a shard's primary is killed", () -> killThePrimaryOf(SECOND, writer));
      step("the config primary is killed", () -> killThePrimaryOf("mongo-config", writer));
      Second second = aSecondOf(writer);
      step("a router is killed", () -> kill("mongo-router-0", "mongos", writer));
      step("the proof", this::verify);
      step("the upgrade", () -> upgradeTo(releases.names().getLast()));
      step("the drain", this::drainTheFirstShard);
      step("the restore", () -> restore(second, writer));
      writer.awaitMore(20);
      finish(writer, ROUTED);
      step("the audit", () -> auditTheOriginal(writer));
    }
  }

  private static void step(String name, Scenario scenario) throws Exception {
    Instant begun = Instant.now();
    scenario.run();
    System.out.printf(
        "Figures: %s: %d s%n", name, Duration.between(begun, Instant.now()).toSeconds());
  }

  private static void copyOnlyAtNight(StatefulSet statefulSet) {
    statefulSet
        .getSpec()
        .getTemplate()
        .getSpec()
        .getContainers()
        .forEach(it -> it.getEnv().removeIf(env -> env.getName().equals("SETKEEPER_BACKUP_EVERY")));
  }

  private void openTheBank() {
    set.awaitWhole(3, 3);
    TestSet.patiently("a copy").until(() -> !set.backups().report().path("windows").isEmpty());
    Status.pollUntilHealthy(setkeeper);
    try (Connected direct = Connected.of(setkeeper, "connect")) {
      new Bank(direct.client()).open();
    }
  }

  private void convert() throws Exception {
    String files = directory.resolve("cluster").toString();
    try (Writer writer = Route.inside(set).named("old-teller").startTransfers(DIRECT)) {
      step("the conversion", () -> setkeeper.ok("shard", "statefulset/mongo", "-o", files));
      writer.awaitMore(10);
      step("a direct client", this::aDirectClientKeepsASecondShardOut);
      finish(writer, DIRECT);
      directTransfers = writer.acknowledged();
    }
  }

  private void aDirectClientKeepsASecondShardOut() {
    Run refused = finishTheConversion();
    assertThat(refused.out() + refused.err()).contains("old-teller");
    assertThat(refused.exitCode()).isEqualTo(2);
  }

  private Run finishTheConversion() {
    return setkeeper.run("shard", "statefulset/mongo", "--finish");
  }

  private void addAShard() {
    finishTheConversion().succeeded();
    String files = directory.resolve("second").toString();
    setkeeper.ok("add", "shard", "-o", files);
    set.kubectl().ok("apply", "-f", files);
    awaitHealthy();
  }

  private void spreadTheAccounts() {
    try (Connected routers = Connected.of(setkeeper, "connect")) {
      Bank bank = new Bank(routers.client());
      bank.moveHalfTo(SECOND);
      assertThat(bank.accountsByShard()).isEqualTo(Map.of(FIRST, 50, SECOND, 50));
    }
  }

  private void killThePrimaryOf(String statefulSet, Writer writer) {
    kill(set.beside(statefulSet).primary(), "mongo", writer);
  }

  private void kill(String pod, String container, Writer writer) {
    int restarts = set.restarts(pod, container);
    set.kill(pod, container);
    TestSet.patiently("the restart of " + pod).until(() -> set.restarts(pod, container) > restarts);
    writer.awaitMore(10);
    awaitHealthy();
  }

  private static Second aSecondOf(Writer writer) {
    List<Long> before = writer.acknowledged();
    Instant time = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
    TestSet.patiently("the end of " + time).until(() -> Instant.now().isAfter(time.plusSeconds(1)));
    writer.awaitMore(1);
    return new Second(time, before, writer.acknowledged().getLast() + 1);
  }

  /** Each set's new base backup is used to verify the previous one. */
  private void verify() {
    setkeeper.ok("backup", "now");
    String said =
        TestSet.patiently("the proofs")
            .pollInterval(Duration.ofSeconds(10))
            .until(
                () -> setkeeper.run("backup", "list").out(),
                it -> !it.contains("No restore test yet for"));
    assertThat(said).contains("The last restore test of every replica set found identical data");
    TestSet.patiently("the copy and the proof in the history")
        .pollInterval(Duration.ofSeconds(5))
        .until(
            () -> setkeeper.ok("history", "-o", "json"),
            it -> it.contains("\"copy\"") && it.contains("\"proof\""));
  }

  private void upgradeTo(String release) {
    setkeeper.ok("upgrade", "--to", release, "--finish");
    assertThat(Status.pollUntilHealthy(setkeeper).path("routers"))
        .hasSize(2)
        .allSatisfy(router -> assertThat(router.path("version").asString()).startsWith(release));
  }

  private void drainTheFirstShard() {
    assertThat(setkeeper.ok("drain", "shard", FIRST)).contains("kubectl delete");
    set.statefulSet().delete();
    awaitHealthy();
  }

  private void restore(Second second, Writer writer) {
    try (TestSet restored = TestSet.in(target, COPY, "mongo")) {
      setkeeper.ok(
          "restore",
          "--to",
          second.time().toString(),
          "--replicas=1",
          "--backups=off",
          "--into",
          COPY);
      try (Connected routers = Connected.of(restored.clusterCli(), "connect")) {
        Bank bank = new Bank(routers.client());
        bank.transfer(COPY, 0);
        writer.awaitMore(20);

        assertThat(audit(bank).transfersOf(ROUTED))
            .containsAll(second.before())
            .allMatch(number -> number <= second.lastBegun());
        assertThat(bank.accountsByShard()).isEqualTo(Map.of(FIRST, 50, SECOND, 50));
        assertThat(hosts(routers.client()))
            .hasSize(2)
            .allMatch(it -> it.contains("." + COPY + "."));
      }
    }
  }

  private void auditTheOriginal(Writer writer) {
    try (Connected routers = Connected.of(setkeeper, "connect")) {
      Bank bank = new Bank(routers.client());
      Bank.Audit audit = audit(bank);
      assertThat(audit.transfers()).containsOnlyKeys(DIRECT, ROUTED);
      assertThat(audit.transfersOf(ROUTED)).containsAll(writer.acknowledged());
      assertThat(bank.accountsByShard()).isEqualTo(Map.of(SECOND, 100));
      assertThat(hosts(routers.client())).hasSize(3).noneMatch(it -> it.contains(COPY));
    }
  }

  private Bank.Audit audit(Bank bank) {
    Bank.Audit audit = bank.audit();
    assertThat(audit.sum()).isEqualTo(Bank.SUM);
    assertThat(audit.wrongAccounts()).isEmpty();
    assertThat(audit.transfersOf(DIRECT)).containsAll(directTransfers);
    audit.transfers().values().forEach(numbers -> assertThat(numbers).doesNotHaveDuplicates());
    return audit;
  }

  /** The members of all shards, as the config servers know them. */
  private static List<String> hosts(MongoClient routers) {
    List<String> hosts = new ArrayList<>();
    for (Document shard : routers.getDatabase("config").getCollection("shards").find()) {
      hosts.addAll(List.of(shard.getString("host").split(",", -1)));
    }
    return hosts;
  }

  private static void finish(Writer writer, String name) {
    Writer.Result result = writer.finish();
    Writes.printFigures(name + " transfers", result);
    result.failed().forEach(System.out::println);
    assertThat(result.missing()).isEmpty();
  }

  private void awaitHealthy() {
    setkeeper.ok("status", "--wait", "--timeout=10m");
  }
}
