package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCredential;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Shell;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The sidecars' user is dropped, replaced or left without roles, as by a full mongorestore. */
@Needs({Need.MONGOD, Need.KUBECTL, Need.RESTIC})
@Tag("long")
class LostUserIT {
  private static final String DROP = "{dropUser: 'setkeeper'}";

  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  @Test
  void aReplicaSetGetsItsUsersBackButNoFormerPassword() {
    shell().ok("setkeeper create shop --replicas 1");
    set.cli()
        .up(
            "-f",
            set.directory().resolve("shop").toString(),
            "--backup=" + set.backups().repository(),
            "--backup-pause-writes",
            "--backup-archive-every=10s");
    set.backups().awaitArchived(Instant.EPOCH);
    String uid = set.pod("shop-0").getMetadata().getUid();

    try (MongoClient member = open("__system", "local", set.secret("shop-auth", "key"))) {
      aPausedSetWaitsAndKeepsArchiving(member);

      pause();
      run(member, "shop", "{dropUser: 'shop-app'}");
      String lost = "was dropped or replaced, so applications";
      eventually().until(() -> set.clusterCli().run("status").out(), it -> it.contains(lost));
      shell().follow(unhealthy(lost), "kubectl annotate");
      awaitRepair();

      run(member, "admin", DROP);
      run(member, "admin", "{createUser: 'setkeeper', pwd: 'other', roles: []}");
      run(member, "shop", "{dropUser: 'shop-app'}");
      run(member, "shop", "{createUser: 'shop-app', pwd: 'other', roles: []}");
      awaitRepair();

      pause();
      run(member, "admin", "{updateUser: 'setkeeper', roles: []}");
      shell().follow(unhealthy("has lost the role root"), "kubectl annotate");
      awaitRepair();

      assertThat(Backups.report(List.of(set.pod("shop-0"))).path("windows")).hasSize(1);
      assertThat(set.pod("shop-0").getMetadata().getUid()).isEqualTo(uid);
      assertThat(set.pod("shop-0").getStatus().getContainerStatuses())
          .allMatch(it -> it.getRestartCount() == 0);

      run(member, "admin", "{updateUser: 'setkeeper', pwd: 'changed on purpose'}");
      eventually()
          .until(() -> set.log("shop-0", "setkeeper"), it -> it.contains("has another password"));
      run(member, "admin", DROP);
      eventually()
          .during(Duration.ofSeconds(10))
          .until(
              () -> run(member, "admin", "{usersInfo: 'setkeeper'}").get("users"),
              List.of()::equals);
    }
    shell().follow(unhealthy("rejects the sidecar's password"), "setkeeper rotate");
    awaitRepair();
  }

  private void aPausedSetWaitsAndKeepsArchiving(MongoClient member) {
    pause();
    run(member, "admin", "{createUser: 'root', pwd: 'old', roles: ['root']}");
    run(member, "admin", DROP);
    run(member, "shop", "{dropAllUsersFromDatabase: 1}");

    String status = unhealthy("rejects the sidecar's password");
    assertThat(status).doesNotContainPattern("ready +user");
    run(member, "shop", "{insert: 'orders', documents: [{}]}");
    set.backups().awaitArchived(Backups.thisSecond());
    assertThat(shell().ok("kubectl get endpoints shop-primary -o jsonpath={.subsets[*].addresses}"))
        .contains(set.pod("shop-0").getStatus().getPodIP());

    shell().follow(status, "kubectl annotate");
    awaitRepair();
  }

  @Test
  void aShardedClusterGetsItsUsersBack() {
    shell().ok("setkeeper create shop --shards 1 --replicas 1 --routers 1");
    set.cli().up("-f", set.directory().resolve("shop").toString());
    awaitRepair();
    shell().ok("kubectl annotate statefulset shop-config setkeeper.io/paused=true");

    try (MongoClient router = asSidecar()) {
      run(router, "admin", "{createUser: 'root', pwd: 'old', roles: ['root']}");
      run(router, "shop", "{dropAllUsersFromDatabase: 1}");
      run(router, "admin", DROP);
    }

    shell().follow(unhealthy("rejects the sidecar's password"), "kubectl annotate");
    awaitRepair();

    try (MongoClient router = asSidecar()) {
      run(router, "admin", "{updateUser: 'setkeeper', pwd: 'changed on purpose'}");
    }
    assertThat(unhealthy("rejects the sidecar's password"))
        .contains("rotate password cluster/shop");
  }

  private void pause() {
    shell().ok("kubectl annotate statefulset shop setkeeper.io/paused=true");
    eventually().until(() -> Status.of(set.clusterCli()).toString(), it -> it.contains("paused"));
  }

  private String unhealthy(String problem) {
    Run status = set.clusterCli().run("status");
    assertThat(status.out()).contains(problem, "is not healthy");
    assertThat(status.exitCode()).isOne();
    return status.out();
  }

  private void awaitRepair() {
    eventually()
        .untilAsserted(() -> {
          try (MongoClient sidecar = asSidecar();
              MongoClient app = open("shop-app", "shop", set.secret("shop-app", "password"))) {
            run(sidecar, "admin", "{usersInfo: 1}");
            run(app, "shop", "{count: 'orders'}");
          }
          assertThat(set.clusterCli().ok("status")).containsPattern("ready +user shop-app");
        });
  }

  private MongoClient asSidecar() {
    return open("setkeeper", "admin", set.secret("shop-auth", "password"));
  }

  private MongoClient open(String user, String database, String password) {
    return MongoClients.create(
        MongoClientSettings.builder()
            .applyConnectionString(new ConnectionString(set.cli().ok("uri")))
            .credential(MongoCredential.createCredential(user, database, password.toCharArray()))
            .build());
  }

  private static Document run(MongoClient client, String database, String command) {
    return client.getDatabase(database).runCommand(Document.parse(command));
  }

  private static ConditionFactory eventually() {
    return TestSet.patiently("the repair").atMost(Duration.ofMinutes(2)).ignoreExceptions();
  }

  private Shell shell() {
    String path = Need.KUBECTL.program().getParent() + ":" + System.getenv("PATH");
    return new Shell(
        set.cli().with(Map.of("KUBECONFIG", set.cli().kubeconfig().toString(), "PATH", path)),
        set.directory());
  }
}
