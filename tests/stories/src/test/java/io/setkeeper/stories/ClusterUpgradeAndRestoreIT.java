package io.setkeeper.stories;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.testkit.Bank;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The upgrade and the restore of the smallest sharded cluster that can have backups. {@link
 * ClusterDayTwoIT} and {@link ShardedRestoreIT} add interruptions and a second shard. The restored
 * cluster also changes its authentication mode, which {@link ShardedSecurityIT} covers in full.
 */
@Needs({Need.MONGOD, Need.FORMER_MONGOD, Need.RESTIC})
class ClusterUpgradeAndRestoreIT {
  private static final String TIMEOUT = "--timeout=10m";

  private final Path directory;
  private final Cli setkeeper;

  ClusterUpgradeAndRestoreIT(@TempDir Path directory) {
    this.directory = directory;
    this.setkeeper = Cli.sandbox(directory, directory.resolve("state"));
  }

  @AfterEach
  void down() {
    setkeeper.run("down", "--volumes");
  }

  @Test
  void theRestoreOfAnUpgradedClusterHasTheWritesOfBothVersions() {
    upWithTheFormerVersion();
    ConnectionString original = lastLine(step("uri", "--login"));
    try (MongoClient client = MongoClients.create(original)) {
      new Bank(client).open();
      new Bank(client).transfer("before", 1);
    }

    upgrade();
    try (MongoClient client = MongoClients.create(original)) {
      assertThat(version(client)).startsWith(version(Need.MONGOD));
      new Bank(client).transfer("after", 1);
    }

    step("backup", "now", TIMEOUT);
    ConnectionString restored =
        lastLine(step("restore", "--to=latest", "--into=restored", "--replicas=1", TIMEOUT));

    assertThat(restored.getHosts()).doesNotContainAnyElementsOf(original.getHosts());
    try (MongoClient client =
        MongoClients.create(
            MongoClientSettings.builder()
                .applyConnectionString(restored)
                .credential(requireNonNull(original.getCredential()))
                .build())) {
      new Bank(client).transfer("restored", 1);
      var transfers = Map.of("before", List.of(1L), "after", List.of(1L), "restored", List.of(1L));
      assertThat(new Bank(client).audit())
          .isEqualTo(new Bank.Audit(Bank.SUM, List.of(), transfers));
    }
    assertThat(step("auth", "off", "--for-clients", "--namespace=restored", TIMEOUT))
        .containsSubsequence(
            "shop-config: Replacing", "shop-shard-0: Replacing", "shop-router: Replacing all pods");
    try (MongoClient anonymous =
        MongoClients.create("mongodb://" + restored.getHosts().getFirst())) {
      new Bank(anonymous).transfer("anonymous", 1);
    }
  }

  private void upWithTheFormerVersion() {
    String manifests = directory.resolve("shop").toString();
    setkeeper
        .bare()
        .ok(
            "create",
            "shop",
            "--database=" + Bank.DATABASE,
            "--shards=1",
            "--routers=1",
            "--mongodb=" + version(Need.FORMER_MONGOD),
            "-o",
            manifests);
    step(
        "up",
        "--detach",
        "--timeout=600",
        "--mongod=" + Need.FORMER_MONGOD.program(),
        "--backup=" + directory.resolve("repository"),
        "-f",
        manifests);
    step("status", "--wait", TIMEOUT);
  }

  private void upgrade() {
    String upgraded =
        step(
            "upgrade",
            "--to",
            version(Need.MONGOD),
            "--mongod",
            Cli.MONGOD,
            "--backup-first",
            TIMEOUT);
    assertThat(upgraded)
        .containsSubsequence(
            "Requested a base backup",
            "shop-config: Replacing",
            "shop-shard-0: Replacing",
            "shop-router: Replacing");

    assertThat(Shell.of(setkeeper).follow(upgraded, "setkeeper upgrade", "--finish"))
        .contains("through a router");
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

  private static String version(Need mongod) {
    return Versions.release(mongod.program()).orElseThrow().toString();
  }

  private static String version(MongoClient client) {
    return client
        .getDatabase("admin")
        .runCommand(new Document("buildInfo", 1))
        .getString("version");
  }
}
