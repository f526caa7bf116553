package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoCredential;
import com.mongodb.MongoException;
import com.mongodb.MongoSecurityException;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.fixture.Mongods;
import io.setkeeper.fixture.Node;
import io.setkeeper.fixture.PersonalData;
import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Rehearsals of the reference set, with the commands and the Roles of the manual. */
@Tag("long")
@Tag("cluster")
@Needs({Need.RESTIC, Need.S3, Need.MONGOSH})
@ClusterNeeds({
  ClusterNeeds.Thing.WORKERS,
  ClusterNeeds.Thing.MONGOD,
  ClusterNeeds.Thing.BACKUPS,
  ClusterNeeds.Thing.PERMISSIONS
})
@ResourceLock(Nodes.LOCK)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RehearsalIT {
  private static final Page PAGE = new Page("docs/operate/rehearse.md");
  private static final String REHEARSE = PAGE.command("setkeeper rehearse shop -n");
  private static final MongoCredential UNDECLARED =
      MongoCredential.createCredential("reports", "shop", "of-production".toCharArray());

  @TempDir private static Path directory = Path.of("");

  private final Target target = Target.fromProperties();
  private final Node node = target.node().orElseThrow();
  private final List<String> versions =
      target.releaseImages().stream().map(it -> it.replaceFirst(".*:", "")).toList();
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private Nodes nodes;
  private Bucket bucket;
  private ReferenceSet shop;
  private Terminal terminal;

  @BeforeAll
  void theReferenceSetRunsTheFormerVersion() throws IOException {
    nodes = open(Nodes.up());
    bucket = open(new Bucket(node, directory));
    Target former = target.withMongod(target.releaseImages().getFirst());
    shop = ReferenceSet.of(open(TestSet.in(former, "rehearsed", "shop")));
    Terminal outside = Terminal.open(shop.members(), directory);
    new Installation.Created(
            outside,
            bucket,
            "--memory 1Gi --storage-class " + DiskFault.STORAGE_CLASS,
            // grep must find what the files have.
            List.of(
                "--wiredTigerCollectionBlockCompressor=none", "--wiredTigerJournalCompressor=none"))
        .install(former);
    outside.type("setkeeper status -n shop --context prod --wait --timeout 10m");
    // The bucket has the address of the Secret only in the cluster's network.
    terminal = outside.inside(node);
    orders(shop).insertOne(new Document("address", "Main Street 1"));
    shop.database("shop")
        .runCommand(
            Document.parse("{createUser: 'reports', pwd: 'of-production', roles: ['read']}"));
    shop.awaitArchive(Instant.now().plusSeconds(1));
  }

  private <T extends AutoCloseable> T open(T resource) {
    opened.push(resource);
    return resource;
  }

  @AfterAll
  void close() throws Exception {
    for (AutoCloseable resource : opened) {
      resource.close();
    }
  }

  private static MongoCollection<Document> orders(ReferenceSet set) {
    return set.database("shop").getCollection("orders");
  }

  private static Run failing(Terminal in, String command) {
    Run run = in.run(command);
    System.out.println(run.out());
    assertThat(run.exitCode()).as("%s", run).isOne();
    return run;
  }

  @Test
  @Order(1)
  void aQuotaThatIsTooSmallIsNamedAndOnlyTheCopyIsRemoved() {
    try (TestSet small = TestSet.in(target, "rehearsal-quota", "shop")) {
      small.kubectl().ok("create", "quota", "small", "--hard=requests.storage=30Gi");

      assertThat(failing(terminal, REHEARSE + " --into " + small.namespace()).out())
          .containsPattern("FAILED +Restore")
          .contains("quota", "requests.storage");

      assertThat(
              small
                  .kubectl()
                  .ok("get", "all,secrets,pvc,roles,networkpolicies,quota,configmaps", "-o", "name")
                  .lines())
          .containsExactlyInAnyOrder("resourcequota/small", "configmap/kube-root-ca.crt");
    }
    assertThat(terminal.type("setkeeper status -n shop --context prod"))
        .containsPattern("Last rehearsal: failed .* ago \\(restore\\)");
  }

  @Test
  @Order(2)
  void anImageThatCannotBePulledIsNamed() {
    assertThat(
            failing(
                    terminal,
                    REHEARSE + " --mongodb-image 127.0.0.1:1/missing:" + versions.getFirst())
                .out())
        .containsPattern("FAILED +Restore")
        .contains("127.0.0.1:1/missing", "Push the image");
  }

  @Test
  @Order(3)
  void aTestThatFailsOnlyAfterTheUpgradeAndAStorageClassThatCannotExpandAreNamed()
      throws IOException {
    Files.writeString(
        directory.resolve("run-tests"),
        """
        #!/bin/sh
        exec mongosh "$MONGODB_URI" --quiet --eval 'quit(db.orders.countDocuments() == 1 && db.version().startsWith("%s") ? 0 : 3)'
        """
            .formatted(versions.getFirst()));
    StorageClasses.write("e2e-fixed", false);
    String command =
        PAGE.command("--upgrade-to")
            .replace("8.0", versions.get(1) + " --replicas 1 --storage-class e2e-fixed");

    // As in another cluster, the command knows only the repository.
    String report =
        failing(
                terminal.with(bucket.forReading()),
                "chmod +x run-tests\n"
                    + command.replace(
                        "--upgrade-to",
                        "--from %s --upgrade-to".formatted(bucket.addressInCluster())))
            .out();

    assertThat(report)
        .containsPattern("passed +Your tests, before")
        .containsPattern("passed +Upgrade .* to " + versions.get(1))
        .containsPattern(
            "FAILED +Your tests, after .* exited with 3\n +They passed before the upgrade")
        .containsPattern("FAILED +Volume expansion")
        .contains("e2e-fixed", "allowVolumeExpansion");
    assertThat(report.lines()).hasSizeLessThanOrEqualTo(30).allMatch(it -> it.length() <= 100);
  }

  @Test
  @Order(4)
  void theRolesOfTheManualResumeAKilledRehearsalWhichChangesOnlyItsResult() throws IOException {
    Map<String, String> containers = shop.containers();
    List<String> declared = shop.declared();
    try (TestSet copy = TestSet.in(target, "rehearsal-roles", "shop")) {
      Path kubeconfig =
          Stranger.kubeconfig(shop.members(), Files.createDirectory(directory.resolve("pipeline")));
      grant(shop.members(), "setkeeper-rehearse");
      grant(copy, "setkeeper-copy");
      Terminal pipeline = terminal.with(Map.of("KUBECONFIG", kubeconfig.toString()));
      String command = PAGE.command("-o json").replace("shop-rehearsal", copy.namespace());
      pipeline.command(command).killAt("Kill the primary's mongod");

      Run resumed = pipeline.run(command).succeeded();

      System.out.println(resumed.out());
      assertThat(resumed.err()).contains("Resuming").doesNotContain("[1/");
      JsonNode steps = JsonMapper.shared().readTree(resumed.out()).path("steps");
      assertThat(
              steps
                  .valueStream()
                  .filter(it -> it.path("result").asString().equals("passed"))
                  .map(it -> it.path("step").asString()))
          .contains(
              "restore",
              "recovery-time",
              "credentials",
              "pod-deletion",
              "crash",
              "volume-expansion",
              "removal");
      assertThat(resumed.out()).contains("this cluster does not enforce NetworkPolicies");
      assertThat(copy.kubectl().ok("get", "all,secrets,pvc,leases,configmaps", "-o", "name"))
          .isEqualTo("configmap/kube-root-ca.crt");
    }
    assertThat(shop.containers()).isEqualTo(containers);
    assertThat(shop.declared()).isEqualTo(declared);
    assertThat(terminal.type("setkeeper check shop -n shop --context prod"))
        .containsPattern(" met +Rehearsal +passed");
    assertThat(
            terminal.type(
                "setkeeper upgrade --dry-run -n shop --context prod --to " + versions.get(1)))
        .contains("The last rehearsal passed", "setkeeper rehearse statefulset/shop --upgrade-to");
  }

  private void grant(TestSet namespace, String role) throws IOException {
    String yaml =
        new Page("docs/security/roles.md")
            .block("yaml", "name: " + role)
            .replaceFirst("namespace: [\\w-]+", "namespace: " + namespace.namespace());
    namespace
        .kubectl()
        .ok("apply", "-f", Files.writeString(directory.resolve(role + ".yaml"), yaml).toString());
    namespace
        .kubectl()
        .ok(
            "create",
            "rolebinding",
            role,
            "--role=" + role,
            "--user=" + Stranger.account(shop.members()));
  }

  @Test
  @Order(5)
  void aStagingCopyOpensOnlyScrubbedAndKeepsItsSecretThroughRefreshes() throws IOException {
    try (TestSet members = TestSet.existing(target, "staging", "shop")) {
      ReferenceSet staging = ReferenceSet.of(members);
      Terminal reader = terminal.with(bucket.forReading());
      String command = PAGE.command("--keep");
      BsonTimestamp before = writePersonalData();
      long people = shop.database("shop").getCollection("people").countDocuments();
      // The restored member's profiler gets the marker too, whichever member was backed up.
      Path script =
          Files.writeString(
              directory.resolve("scrub.js"),
              PAGE.block("js", "updateMany")
                  + """

                  db.setProfilingLevel(2)
                  db.people.findOne({mail: 'ann@%s'})
                  print('The script has run')
                  sleep(3000)
                  """
                      .formatted(PersonalData.MARKER));
      assertThat(terminal.with(bucket.forWriting()).run(command).err())
          .contains("the set's own, which can write");

      reader.command(command).killAt("The script has run");
      reader.command(command).killAt("Deleting the volumes that had the original data");
      Run resumed = reader.run(command).succeeded();

      System.out.println(resumed.all());
      assertThat(resumed.err()).doesNotContain("The script has run");
      assertThat(resumed.out())
          .contains("shop.orders: 1 updated", "shop.people: %,d updated".formatted(people))
          .containsPattern("passed +Crash");
      assertThat(members.pods()).hasSize(3).allSatisfy(it -> assertScrubbed(staging, it, before));
      var binding = staging.binding();
      MongoCredential application =
          MongoCredential.createCredential(
              "shop-app", "shop", staging.secret("shop-app-connection", "password").toCharArray());
      assertThat(read(staging, application)).doesNotContainKey("address");
      assertRejects(staging, UNDECLARED);
      assertRejects(
          staging,
          MongoCredential.createCredential(
              "shop-app", "shop", shop.secret("shop-app", "password").toCharArray()));
      assertThat(staging.secret("shop-auth", "key")).isNotEqualTo(shop.secret("shop-auth", "key"));
      assertThat(staging.secret("shop-tls", "ca.crt"))
          .isNotEqualTo(shop.secret("shop-tls", "ca.crt"));
      assertThat(members.kubectl().ok("get", "secrets,statefulsets,pods", "-o", "yaml"))
          .doesNotContain("RESTIC_");

      String administrator = staging.secret("shop-auth", "password");
      String refresh = PAGE.command("--no-faults") + " --replicas 1";
      Files.writeString(script, "db.orders.deleteMany({}); throw new Error('a mistake')");
      assertThat(reader.run(refresh).out())
          .containsPattern("FAILED +Scrub .* exited with 1\n +shop.orders: 1 deleted")
          .contains("closed to applications");
      // The manifests are those of the last copy, whose volumes were expanded.
      terminal.type(
          """
          sed -i s/21Gi/20Gi/ staging/statefulset.yaml
          kubectl apply -f staging
          setkeeper status -n staging --context prod --wait\
          """);
      assertRejects(staging, application);
      assertThat(staging.secret("shop-auth", "password")).isNotEqualTo(administrator);

      Files.writeString(script, PAGE.block("js", "updateMany"));
      assertThat(reader.run(refresh).succeeded().out()).doesNotContain("Crash", "expansion");
      assertThat(members.pvcs()).hasSize(1);
      assertScrubbed(staging, members.pod("shop-0"), before);
      assertThat(staging.binding()).isEqualTo(binding);
      assertThat(read(staging, application)).doesNotContainKey("address");
      assertThat(orders(shop).find().first()).containsKey("address");
    }
  }

  /** It shares this class's set and its rollback. Only a cluster copies the files through exec. */
  @Test
  @Order(6)
  void replaceSavesTheRollbackFilesOfTheVolumeThatItDeletes() {
    Pod member = rollBack();

    terminal.type(
        new Page("docs/operate/storage.md")
            .command("setkeeper replace pod/")
            .replace("shop-2", member.getMetadata().getName()));

    assertThat(terminal.type("grep -rlF %s setkeeper-saved".formatted(PersonalData.MARKER)))
        .contains(".bson");
    assertThat(search(shop, member, "rollback")).isEmpty();
  }

  /** Returns a cluster time at which the data has the marker. A rollback saves it in files, too. */
  private BsonTimestamp writePersonalData() {
    Pod primary = shop.members().pod(shop.members().primary());
    BsonTimestamp time = PersonalData.write(shop.members().mongods().client(primary));
    var _ = rollBack();
    terminal.type("setkeeper backup now -n shop --context prod");
    shop.awaitArchive(Instant.now().plusSeconds(1));
    return time;
  }

  /** Cuts the primary off under writes with the marker, and returns it once it has lost some. */
  private Pod rollBack() {
    Pod primary = shop.members().pod(shop.members().primary());
    MongoClient client = shop.members().mongods().client(primary);
    MongoCollection<Document> people =
        client.getDatabase("shop").getCollection("people").withWriteConcern(WriteConcern.W1);
    var _ = CompletableFuture.runAsync(() -> nodes.cut(nodes.nodeOf(primary), Nodes.Cut.NODES));
    assertThatThrownBy(() ->
            TestSet.patiently("the primary's step-down")
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .dontCatchUncaughtExceptions()
                .until(() ->
                    !people
                        .insertOne(PersonalData.person(UUID.randomUUID().toString()))
                        .wasAcknowledged()))
        .isInstanceOf(MongoException.class);
    TestSet.patiently("another primary")
        .until(() ->
            shop.members().pods().stream()
                .flatMap(it -> shop.members().mongods().ask(it).stream())
                .anyMatch(Seen::writable));
    nodes.heal(nodes.nodeOf(primary));
    TestSet.patiently("the rollback")
        .until(() -> search(shop, primary, "rollback").contains(PersonalData.MARKER));
    terminal.type("setkeeper status -n shop --context prod --wait");
    return primary;
  }

  private void assertScrubbed(ReferenceSet set, Pod member, BsonTimestamp before) {
    MongoClient administrator = set.members().mongods().client(member);
    assertThat(administrator.getDatabase("shop").getCollection("people").countDocuments())
        .isPositive();
    assertThat(PersonalData.find(administrator)).isEmpty();
    assertThat(PersonalData.readAt(administrator, before)).doesNotContain(PersonalData.MARKER);
    // What is only in the cache would be in no file.
    var _ = administrator.getDatabase("admin").runCommand(new Document("fsync", 1));
    assertThat(search(set, member, ".")).containsExactly(PersonalData.KEPT);
  }

  /** Which of the two values the files in a directory of a member's present volume have. */
  private List<String> search(ReferenceSet set, Pod member, String path) {
    return nodes
        .inVolume(
            set.members().pod(member.getMetadata().getName()),
            "test ! -e %s || grep -raohF -e %s -e %s %1$s | sort -u"
                .formatted(path, PersonalData.MARKER, PersonalData.KEPT))
        .lines()
        .toList();
  }

  private static Document read(ReferenceSet set, MongoCredential user) {
    try (Mongods mongods = set.as(user)) {
      return Objects.requireNonNull(
          mongods
              .database(set.members().pod("shop-0"), "shop")
              .getCollection("orders")
              .find()
              .first());
    }
  }

  private static void assertRejects(ReferenceSet set, MongoCredential user) {
    assertThatThrownBy(() -> read(set, user)).isInstanceOf(MongoSecurityException.class);
  }
}
