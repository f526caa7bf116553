package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.testkit.Bank;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A set from {@code create}, with login, TLS and users, becomes a shard, and then leaves its
 * cluster.
 */
@Tag("long")
@Needs({Need.MONGOD, Need.KUBECTL})
class ConversionIT {
  private final Path folder;
  private final Path kept;
  private final Cli setkeeper;

  ConversionIT(@TempDir Path folder) {
    this.folder = folder;
    this.kept = folder.resolve("cluster");
    this.setkeeper = Cli.sandbox(folder, folder.resolve("state"));
  }

  @AfterEach
  void down() {
    setkeeper.run("down", "--volumes");
  }

  @Test
  void usersAndDataOutliveTheConversionAndTheDrainOfTheFirstShard() throws Exception {
    String files = folder.resolve("shop").toString();
    setkeeper.bare().ok("create", "shop", "-n", "default", "--replicas=1", "-o", files);
    setkeeper.up("-f", files);
    String root = "setkeeper:" + secret("shop-auth", "password");
    try (MongoClient direct = client(root, "billing");
        MongoClient monitor = client(root, "exporter")) {
      new Bank(direct).open();
      admin(
          direct,
          "{createRole: 'reader', roles: [], privileges: [{resource: {db: 'bank', collection: ''}, actions: ['find']}]}");
      admin(direct, "{createRole: 'auditor', roles: ['reader'], privileges: []}");
      admin(direct, "{createUser: 'gone', pwd: 'secret', roles: []}");
      admin(
          direct,
          "{setDefaultRWConcern: 1, defaultWriteConcern: {w: 'majority', wtimeout: 60000}}");

      convert(direct);
      new Bank(direct).transfer("direct", 1);
      direct.getDatabase("late").createView("view", "nothing", List.of());
      admin(monitor, "{ping: 1}");

      assertThat(refused("shard", "--finish", "--ignore-client=exporter"))
          .contains("(billing)", "the database late")
          .doesNotContain("(exporter)");
    }

    try (MongoClient routed = client(root, "billing");
        MongoClient ann = client("ann:secret", "audit")) {
      new Bank(routed).transfer("routed", 1);
      assertThat(admin(routed, "{usersInfo: 'gone'}").getList("users", Document.class)).isEmpty();
      assertThat(admin(routed, "{getDefaultRWConcern: 1}").toJson()).contains("60000");
      setkeeper.ok("shard", "--finish");
      assertThat(refused("drain", "shard", "shop")).contains("no other shard");

      addShard(routed);
      assertThat(setkeeper.ok("drain", "shard", "shop", "--dry-run"))
          .contains("1. Request the drain");
      setkeeper.killAt("Draining shard", "drain", "shard", "shop");
      String said = setkeeper.ok("drain", "shard", "shop", "--timeout=3m");

      assertThat(said).contains("2 databases left", "has left cluster/shop", "pvc/data-shop-0");
      Printed.commands(said, "kubectl delete").forEach(Shell.of(setkeeper)::ok);
      assertThat(kubectl("get", "statefulsets,pvc", "-o=name").lines())
          .doesNotContain("statefulset.apps/shop", "persistentvolumeclaim/data-shop-0");
      assertThat(new Bank(ann).audit())
          .isEqualTo(
              new Bank.Audit(
                  Bank.SUM, List.of(), Map.of("direct", List.of(1L), "routed", List.of(1L))));
      assertThat(routed.getDatabase("late").listCollectionNames()).contains("view");
    }
  }

  /** The command is killed on the way, and the users change after their first copy. */
  private void convert(MongoClient direct) {
    String[] shard = {"shard", "--routers=1", "--timeout=2m", "-o", kept.toString()};
    assertThat(setkeeper.ok("shard", "--dry-run", "-o", kept.toString()))
        .contains("6. Move the declared users")
        .doesNotContain("First:");
    assertThat(refused("shard", "--finish")).contains("not converted");
    setkeeper.killAt("Create shop-config", shard);
    setkeeper.killAt("restart the members", shard);
    await()
        .atMost(Run.SHORT)
        .ignoreExceptions()
        .until(() -> admin(direct, "{getCmdLineOpts: 1}").toJson().contains("--shardsvr"));
    admin(direct, "{dropUser: 'gone'}");
    admin(direct, "{createUser: 'ann', pwd: 'secret', roles: ['auditor']}");
    assertThat(secret("shop-app-connection", "uri")).contains("replicaSet=");

    assertThat(setkeeper.ok(shard)).contains("mongodb://shop-router-0.shop-router.");

    assertThat(secret("shop-app-connection", "uri"))
        .contains("@shop-router-0.")
        .doesNotContain("replicaSet=");
  }

  /** The manifests that the conversion has written restart no pod. */
  private void addShard(MongoClient routed) {
    String[] revisions = {
      "get", "statefulsets", "shop", "shop-config", "shop-router", "-o=jsonpath={..updateRevision}"
    };
    String before = kubectl(revisions);
    setkeeper.ok("add", "shard", "-o", kept.toString());
    kubectl("apply", "-f", kept.toString());
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> admin(routed, "{listShards: 1}").getList("shards", Document.class).size() == 2);
    assertThat(kubectl(revisions)).isEqualTo(before);
  }

  private String refused(String... words) {
    Run run = setkeeper.run(words);
    assertThat(run.exitCode()).as(run.toString()).isEqualTo(2);
    return run.all();
  }

  private static Document admin(MongoClient client, String command) {
    return client.getDatabase("admin").runCommand(Document.parse(command));
  }

  private String kubectl(String... words) {
    return new Cli(
            () -> new ProcessBuilder(Need.KUBECTL.program().toString()),
            List.of("--kubeconfig", setkeeper.state().resolve("kubeconfig").toString()),
            Run.SHORT)
        .ok(words);
  }

  private String secret(String name, String key) {
    return kubectl(
        "get",
        "secret",
        name,
        "-o=go-template={{index .data \"%s\" | base64decode}}".formatted(key));
  }

  /** A client of the set, or of the routers once there are any. The proxies speak TLS for it. */
  private MongoClient client(String login, String application) {
    return MongoClients.create(
        MongoClientSettings.builder()
            .applyConnectionString(
                new ConnectionString(setkeeper.ok("uri").replace("://", "://" + login + "@")))
            .applicationName(application)
            .build());
  }
}
