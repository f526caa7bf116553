package io.setkeeper.integration;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Bank;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The upgrade and the restore of the smallest sharded clusters. {@link ClusterDayTwoIT}, {@link
 * ShardedRestoreIT} and {@link ShardedSecurityIT} add interruptions and a second shard.
 */
@Needs({Need.MONGOD, Need.FORMER_MONGOD, Need.RESTIC})
@Tag("long")
class ClusterUpgradeAndRestoreIT {
  private static final String TIMEOUT = "--timeout=10m";
  private static final String ARCHIVE_OFTEN = "--backup-archive-every=15s";

  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  private final Cli setkeeper = set.cli();
  private final Path directory = set.directory();

  @Test
  void theRestoreOfAnUpgradedClusterHasTheWritesOfBothVersions() {
    up(Need.FORMER_MONGOD, 3, "--backup=" + directory.resolve("repository"), ARCHIVE_OFTEN);
    ConnectionString original = openTheBank();

    assertThat(upgrade(original))
        .containsSubsequence("Requested a base backup", "shop-config: Replacing");
    TestSet.patiently("advice from every server")
        .untilAsserted(() ->
            assertThat(step("advise", "--all"))
                .contains("cluster/shop ")
                .doesNotContain("Not read", "getLog"));
    ConnectionString restored = restore(original, "before", "after", "restored");
    admitAnonymousClients(restored, "before", "after", "restored", "anonymous");
  }

  @Test
  void theNewMembersOfAShardAndOfTheConfigServersAreSeededAndTakeOver() {
    up(Need.MONGOD, 1, "--backup=" + directory.resolve("repository"), "--backup-pause-writes");
    List<String> names = List.of("shop-shard-0", "shop-config");
    names.forEach(name -> set.beside(name).backups().seedAtAnySize());
    step("status", "--wait", TIMEOUT);
    try (MongoClient client = MongoClients.create(openTheBank())) {
      step("backup", "now", TIMEOUT);
      new Bank(client).transfer("after", 1);

      for (String name : names) {
        step("scale", "statefulset/" + name, "--replicas=3");
        step("status", "--wait", TIMEOUT);

        assertThat(List.of(name + "-1", name + "-2"))
            .map(pod -> set.log(pod, "seed"))
            .allSatisfy(log -> assertThat(log).contains("Seeded from the backup"));
        step("delete", "pod/%s-0".formatted(name));
        assertThat(step("status", "--wait", TIMEOUT))
            .as("the primary")
            .containsPattern("healthy +%s-[12] ".formatted(name));
      }
      transferAndAudit(client, "before", "after", "seeded");
    }
  }

  private void admitAnonymousClients(ConnectionString uri, String... transfers) {
    assertThat(step("auth", "off", "--for-clients", "--namespace=restored", TIMEOUT))
        .containsSubsequence(
            "shop-config: Replacing", "shop-shard-0: Replacing", "shop-router: Replacing all pods");
    try (MongoClient anonymous = MongoClients.create("mongodb://" + uri.getHosts().getFirst())) {
      transferAndAudit(anonymous, transfers);
    }
  }

  private void up(Need mongod, int members, String... options) {
    String manifests = directory.resolve("shop").toString();
    setkeeper
        .bare()
        .ok(
            "create",
            "shop",
            "--database=" + Bank.DATABASE,
            "--shards=1",
            "--routers=1",
            "--replicas=" + members,
            "--mongodb-image=" + InstalledVersion.of(mongod),
            "-o",
            manifests);
    Run up =
        setkeeper.run(
            words(
                options,
                "up",
                "--detach",
                "--timeout=600",
                "--mongod=" + mongod.program(),
                "-f",
                manifests));
    assertThat(up.exitCode()).withFailMessage(() -> up + coordinatorsLog()).isZero();
    step("status", "--wait", TIMEOUT);
  }

  /** The end of the first config primary's log, which is deleted with the sandbox. */
  private String coordinatorsLog() {
    List<String> lines =
        setkeeper.run("logs", "shop-config-0", "-c", "setkeeper").all().lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()));
  }

  /** Makes the transfer {@code before}, and returns the application's connection string. */
  private ConnectionString openTheBank() {
    ConnectionString uri = lastLine(step("uri", "--login"));
    try (MongoClient client = MongoClients.create(uri)) {
      new Bank(client).open();
      new Bank(client).transfer("before", 1);
    }
    return uri;
  }

  /** Upgrades the cluster, makes the transfer {@code after}, and returns the command's output. */
  private String upgrade(ConnectionString uri) {
    String to = InstalledVersion.of(Need.MONGOD).toString();
    String upgraded =
        step("upgrade", "--to", to, "--mongod", Cli.MONGOD, "--backup-first", TIMEOUT);
    assertThat(upgraded)
        .containsSubsequence(
            "shop-config: Replacing", "shop-shard-0: Replacing", "shop-router: Replacing");
    assertThat(Shell.of(setkeeper).follow(upgraded, "setkeeper upgrade", "--finish"))
        .contains("through a router");
    try (MongoClient client = MongoClients.create(uri)) {
      assertThat(version(client)).startsWith(to);
      new Bank(client).transfer("after", 1);
    }
    return upgraded;
  }

  private ConnectionString restore(ConnectionString original, String... transfers) {
    step("backup", "now", TIMEOUT);
    assertThat(step("backup", "acknowledge"))
        .contains("reports no lost backups")
        .doesNotContain("Acknowledged");
    ConnectionString restored =
        lastLine(
            step(
                "restore",
                "--to=latest",
                "--into=restored",
                "--replicas=1",
                "--backups=off",
                TIMEOUT));

    assertThat(restored.getHosts()).doesNotContainAnyElementsOf(original.getHosts());
    try (MongoClient client =
        MongoClients.create(
            MongoClientSettings.builder()
                .applyConnectionString(restored)
                .credential(requireNonNull(original.getCredential()))
                .build())) {
      transferAndAudit(client, transfers);
    }
    return restored;
  }

  /** Makes the last of these transfers, and checks that the bank has them all. */
  private static void transferAndAudit(MongoClient client, String... names) {
    new Bank(client).transfer(names[names.length - 1], 1);
    var transfers = Stream.of(names).collect(Collectors.toMap(it -> it, _ -> List.of(1L)));
    assertThat(new Bank(client).audit()).isEqualTo(new Bank.Audit(Bank.SUM, List.of(), transfers));
  }

  private static String[] words(String[] options, String... command) {
    return Stream.concat(Stream.of(command), Stream.of(options)).toArray(String[]::new);
  }

  /** Runs a command that must succeed, and keeps its output in the test's report. */
  private String step(String... words) {
    String output = setkeeper.ok(words);
    System.out.println(output);
    return output;
  }

  private static ConnectionString lastLine(String output) {
    return new ConnectionString(output.lines().toList().getLast());
  }

  private static String version(MongoClient client) {
    return client
        .getDatabase("admin")
        .runCommand(new Document("buildInfo", 1))
        .getString("version");
  }
}
