package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Shell;
import io.setkeeper.testkit.TestCertificate;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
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
import tools.jackson.databind.node.ObjectNode;

/**
 * Restores of a set as it is on a cluster: with authentication, TLS, and backups that {@code
 * modernize} has added. Each test continues with the set that the one before it leaves.
 */
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL})
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SecuredRestoreIT {
  private static final String NEW_PASSWORD = "a-new-one";

  @RegisterExtension
  private static final TestSet set =
      TestSet.inSandbox().secured().backups(BackupsBy.MODERNIZE).build();

  private final Orders orders = set.orders().in("default");
  private final String repository = set.backups().repository().toString();
  private String second;

  @BeforeAll
  void anAccidentIsArchived() {
    second = orders.add("wanted").toString();
    var _ = orders.add("accident");
    set.cli().ok("backup", "now");
  }

  @Test
  @Order(1)
  void thePastIsReadAndRestoredIntoANewNamespace() {
    Document wanted = new Document("_id", "wanted");
    assertThat(set.directory().resolve("modernize.log"))
        .content()
        .contains("keep a copy outside the cluster");

    try (Connected past = Connected.of(set.clusterCli(), "at", second, "--timeout=3m", "--login")) {
      assertThat(Orders.of(past.client()).find()).containsExactly(wanted);
      String temporary = past.said().replaceFirst("(?sm).*?^namespace/(\\S+) .*", "$1");
      assertThat(secrets(temporary))
          .isNotEmpty()
          .filteredOn(secrets("default")::contains)
          .allMatch(it -> it.equals("a2VlcGVy"), "the username");
    }

    String said = set.cli().ok("restore", "--to", second, "--timeout=5m");
    String namespace = said.replaceFirst("(?sm).*?^namespace/(\\S+) .*", "$1");
    assertThat(said).contains("Backups are enabled", "TTL indexes delete nothing");
    try (MongoClient restored = set.connect(said.lines().toList().getLast())) {
      assertThat(Orders.of(restored).find()).containsExactly(wanted);
      assertThat(hasTtlMonitor(restored)).isFalse();

      new Shell(set.cli(), set.directory())
          .follow(set.cli().ok("status", "-n", namespace), "kubectl patch");

      TestSet.patiently("a primary that deletes expired documents")
          .ignoreExceptions()
          .until(() -> hasTtlMonitor(restored));
    }
    assertThat(set.cli().run("status", "-n", namespace).out()).doesNotContain("TTL");
    set.kubectl().ok("delete", "namespace", namespace);
  }

  @Test
  @Order(0)
  void thePastIsReadButNothingIsCreatedWithoutConsentToKeepTheCommandsKeys() {
    Cli setkeeper =
        set.clusterCli()
            .with(
                Map.of(
                    "RESTIC_PASSWORD",
                    set.secret("mongo-backup-password", "RESTIC_PASSWORD"),
                    "RESTIC_REST_PASSWORD",
                    "personal"));
    BiFunction<String, String, Run> restore =
        (first, other) ->
            setkeeper.run(
                "restore",
                "--from=" + repository,
                "--repository-in-cluster=rest:http://127.0.0.1:1/shop",
                "--to=" + second,
                "--into=asked",
                first,
                other);

    Run refused = restore.apply("--replicas=3", "--backups=on");

    assertThat(refused.all()).contains("would keep this command's storage keys", "mongo-backup");
    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(set.client().namespaces().withName("asked").get()).isNull();
    assertThat(restore.apply("--dry-run", "--keep-storage-keys").succeeded().out())
        .contains("Create namespace/asked");
    assertThat(restore.apply("--dry-run", "--backups=off").succeeded().out())
        .contains("Create namespace/asked");
  }

  private static List<String> secrets(String namespace) {
    return set.client().secrets().inNamespace(namespace).list().getItems().stream()
        .flatMap(it -> it.getData().values().stream())
        .toList();
  }

  private static boolean hasTtlMonitor(MongoClient client) {
    return client
        .getDatabase("admin")
        .runCommand(new Document("getParameter", 1).append("ttlMonitorEnabled", 1))
        .getBoolean("ttlMonitorEnabled");
  }

  /** The set is deleted by hand, and restored from its repository into the same namespace. */
  @Test
  @Order(2)
  void theRestoredSetGetsTheOldNamesAndBackupsAndTheOldVolumesStay() {
    Cli setkeeper =
        set.clusterCli()
            .with(
                Map.of("RESTIC_PASSWORD", set.secret("mongo-backup-password", "RESTIC_PASSWORD")));

    rehearse(setkeeper);
    List<String> oldVolumes = keepTheVolumes();
    deleteTheOldSet();
    setkeeper.ok(
        "restore",
        "--from=" + repository,
        "--repository-in-cluster=" + repository,
        "--to=" + second,
        "--into=default",
        "--timeout=4m");
    assertThat(orders.ids()).containsExactly("wanted");
    assertThat(set.kubectl().ok("get", "secrets")).doesNotContain("mongo-restore-repository");
    applyTheManifests();

    Instant written = orders.add("new");
    JsonNode status =
        Status.awaitHealthy(
            set.cli(), it -> it.at("/backup/earlier").size() == 1 && hasCopy(it, written));
    assertThat(status.path("members")).hasSize(3);
    assertThat(orders.ids()).containsExactlyInAnyOrder("wanted", "new");
    assertThat(oldVolumes)
        .hasSize(3)
        .allSatisfy(volume -> {
          String path = set.kubectl().ok("get", "pv", volume, "-o=jsonpath={.spec.hostPath.path}");
          assertThat(Path.of(path, "WiredTiger.wt")).isNotEmptyFile();
        });
  }

  /** At the target time, the set had another password, key file and CA. */
  @Test
  @Order(3)
  void theRestoredSetIsHealthyWithThePresentPasswordKeyFileAndCertificates() {
    Instant before = orders.add("before the rotation");
    List<String> ids = orders.ids();
    set.backups().awaitArchived(before);
    replaceTheSecret();
    TestSet rotated = set.as("keeper:" + NEW_PASSWORD);

    String said = rotated.cli().ok("restore", "--to=" + before, "--into=past", "--timeout=3m");

    assertThat(said)
        .contains(
            "Users and passwords were restored as they were at the target time",
            "rs0 is healthy: 3 members");
    assertThat(said.lines().toList().getLast()).startsWith("mongodb://");
    assertThat(rotated.orders().in("past").ids())
        .contains("before the rotation")
        .containsExactlyInAnyOrderElementsOf(ids);
  }

  /**
   * A restore takes only the Secret and the backups from the old set, so its members need not go
   * through the three rotations.
   */
  private static void replaceTheSecret() {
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

  /** The old set's windows end before the new set's write. */
  private static boolean hasCopy(JsonNode status, Instant written) {
    return status.at("/backup/restorable/to").asLong(0) >= written.getEpochSecond();
  }

  private void rehearse(Cli setkeeper) {
    setkeeper.ok(
        "restore",
        "--to=" + second,
        "--into=trial",
        "--replicas=1",
        "--backups=off",
        "--timeout=4m");
    assertThat(set.kubectl().ok("get", "secrets", "-n", "trial")).doesNotContain("mongo-backup");
    assertThat(set.orders().in("trial").ids()).containsExactly("wanted");
    assertThat(setkeeper.ok("backup", "list")).contains("what the pods report", "can be restored");
    assertThat(setkeeper.bare().ok("backup", "list", "--from", repository)).contains("format 2");
    set.kubectl().ok("delete", "namespace", "trial", "--wait=false");
  }

  private List<String> keepTheVolumes() {
    List<String> volumes =
        set.kubectl()
            .ok("get", "pvc", "-l", "role=mongo", "-o=jsonpath={.items[*].spec.volumeName}")
            .transform(names -> List.of(names.split(" ", -1)));
    for (String volume : volumes) {
      set.kubectl()
          .ok(
              "patch",
              "pv",
              volume,
              "-p",
              "{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}");
    }
    return volumes;
  }

  private void deleteTheOldSet() {
    set.kubectl().ok("delete", "statefulset", "mongo", "--cascade=foreground");
    set.kubectl().ok("delete", "pvc", "-l", "role=mongo");
    set.kubectl().ok("delete", "configmap", "mongo-setkeeper");
  }

  private void applyTheManifests() {
    set.kubectl().ok("delete", "statefulset", "mongo", "--cascade=orphan");
    set.kubectl().ok("apply", "-f", set.directory().resolve("manifests").toString());
    set.kubectl().ok("rollout", "status", "statefulset/mongo");
  }
}
