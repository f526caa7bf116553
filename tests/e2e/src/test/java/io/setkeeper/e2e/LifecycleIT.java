package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import io.setkeeper.e2e.MigrationSteps.Fault;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Mongods;
import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

/**
 * The life of the reference set: three members on three nodes, with authentication, TLS and backups
 * to S3. Its owner types only the commands of the documentation and of the messages. Its
 * application has only the connection Secret, and writes all the time.
 *
 * <p>{@code -De2e.lifecycle=chart} installs it with Helm, and {@code -De2e.lifecycle=sharded} as a
 * sharded cluster. With {@code bitnami} or {@code machines}, it is migrated from that {@link
 * MigrationSource}.
 *
 * <p>A step with the tag {@code chart} depends on the chart's objects or values. One with the tag
 * {@code migrated} depends on the members, users or key that a migration has left. These variants
 * need no other steps.
 *
 * <p>All the time, a {@link SocketWatch} tries the sockets in the pods without credentials.
 *
 * <p>No step needs an earlier one, so each can also run alone, on a new set.
 */
@Tag("cluster")
@Tag("lifecycle")
@Needs({Need.PYMONGO, Need.RESTIC, Need.S3, Need.MONGODUMP, Need.HELM_3})
@ClusterNeeds({
  ClusterNeeds.Thing.WORKERS,
  ClusterNeeds.Thing.MONGOD,
  ClusterNeeds.Thing.BACKUPS,
  ClusterNeeds.Thing.POD_SECURITY
})
@ResourceLock(Nodes.LOCK)
@Order(-1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LifecycleIT {
  private static final String VARIANT = System.getProperty("e2e.lifecycle", "create");
  private static final boolean IS_SHARDED = VARIANT.equals("sharded");
  private static final String OPTIONS =
      "--storage-class %s --oplog-size %dMi"
          .formatted(DiskFault.STORAGE_CLASS, Installation.OPLOG_MEBIBYTES);
  private static final String ROTATION = "security/rotation";
  private static final String REPOSITORIES = "backup/repositories";
  private static final String UPGRADE = "operate/upgrade-mongodb";
  private static final Page RESTORE = new Page("docs/backup/restore.md");
  private static final String TRY_TO_WRITE =
      """
      import os, pymongo
      try:
          pymongo.MongoClient(os.environ["MONGODB_URI"]).shop.orders.delete_many({})
      except pymongo.errors.NotPrimaryError as error:
          print("write:", error.details["codeName"])
      """;

  private final Target target = Target.fromProperties();

  /** The version before the newest one, if the cluster has an image of it. */
  private String firstImage;

  private Nodes nodes;
  private Bucket bucket;
  private Bucket secondBucket;
  private ReferenceSet shop;
  private TestSet set;
  private Terminal terminal;
  private Installation installation;
  private Application application;
  private SocketWatch sockets;
  private Optional<String> failedStep = Optional.empty();
  private Instant lastStepFinished = Instant.EPOCH;

  @BeforeAll
  void install(@TempDir Path directory) throws Exception {
    firstImage =
        target.releaseImages().reversed().stream().skip(1).findFirst().orElse(target.mongodImage());
    nodes = Nodes.up();
    bucket = new Bucket(target.node().orElseThrow(), directory);
    secondBucket =
        new Bucket(target.node().orElseThrow(), Files.createDirectory(directory.resolve("b")));
    shop =
        ReferenceSet.of(
            TestSet.in(target, "lifecycle-" + VARIANT, IS_SHARDED ? "shop-shard-0" : "shop"));
    set = shop.members();
    terminal = Terminal.open(set, directory);
    application = new Application(set);
    installation =
        switch (VARIANT) {
          case "create", "bitnami", "machines" ->
              new Installation.Created(terminal, bucket, OPTIONS);
          case "sharded" -> new Installation.Created(terminal, bucket, OPTIONS + " --shards 1");
          case "chart" -> new Installation.Chart(terminal, bucket);
          default ->
              throw new IllegalArgumentException(
                  "-De2e.lifecycle takes create, chart, sharded, bitnami or machines");
        };
    restrictPods();
    set.putSecret("shop-backup-second", secondBucket.forWriting());
    if (VARIANT.matches("bitnami|machines") && installation instanceof Installation.Created files) {
      new ApplicationPod(set).loadImage(directory);
      migrateTo(files);
      sockets = new SocketWatch(set);
    } else {
      sockets = new SocketWatch(set);
      if (VARIANT.equals("create") && installation instanceof Installation.Created files) {
        files.install(
            target.withMongod(firstImage),
            it -> Backups.seedingAtAnySize(withSecondRepository(it)));
      } else {
        installation.install(target.withMongod(firstImage));
      }
      new ApplicationPod(set).loadImage(directory);
    }
    awaitHealthy();
    var _ = application.start();
  }

  /**
   * This saves a rolling restart. In the other variants, {@code backup copy} adds the repository.
   */
  private static String withSecondRepository(String manifest) {
    String source = new Page("docs/backup/repositories.md").block("yaml", "SECOND_");
    return manifest.replaceAll(
        "(?m)^ {12}name: shop-backup-password\n( {12}optional: true\n)?", "$0" + source.indent(8));
  }

  private void migrateTo(Installation.Created files) throws Exception {
    try (MigrationSteps migration = new MigrationSteps(VARIANT, set, files)) {
      migration.startSource();
      migration.create();
      migration.join(Fault.NONE);
      migration.migrate(Fault.NONE);
      migration.finish(Fault.NONE);
      migration.removeSource();
      migration.stopClients();
      migration.enableTls();
    }
  }

  @AfterAll
  void remove() {
    try (Nodes _ = nodes;
        Bucket _ = bucket;
        Bucket _ = secondBucket;
        TestSet _ = set;
        SocketWatch _ = sockets) {
      if (failedStep.isPresent()) {
        System.out.println(status().all());
      }
    }
  }

  @Test
  @Tag("chart")
  @Tag("migrated")
  @Order(1)
  void aPodWithOnlyItsConnectionSecretCommitsOverTlsAndOthersAreRefused() throws Exception {
    step(
        "installation",
        () -> {
          assertThat(set.pods())
              .map(nodes::nodeOf)
              .containsExactlyInAnyOrderElementsOf(nodes.names());
          assertThat(
                  terminal.type("setkeeper spread %s -n shop --context prod".formatted(set.name())))
              .contains("or of any node or zone");
          assertThat(new ApplicationPod(set).run("first-order", ApplicationPod.documented()))
              .containsExactly(
                  "transaction: committed in shop",
                  "orders: 1",
                  "another database: Unauthorized",
                  "without credentials: Unauthorized",
                  "without TLS: no server");
          for (int port : List.of(27017, 8427, 8428)) {
            sockets.assertWasRefusedBy(".*/%s-2 %d".formatted(set.name(), port));
          }
          if (VARIANT.equals("create")) {
            addAUserWhoMayOnlyRead();
          }
        });
  }

  private void addAUserWhoMayOnlyRead() throws IOException {
    Path file = terminal.shell().directory().resolve("shop/statefulset.yaml");
    Files.writeString(
        file, Files.readString(file).replace("users: shop-app", "users: shop-app,reports"));
    terminal.type(new Page("docs/security/users.md").block("sh", "secret generic reports"));
    TestSet.patiently("the second connection Secret")
        .until(() -> !shop.secret("reports-connection", "uri").isEmpty());
    assertThat(
            new ApplicationPod(set)
                .run("reports", ApplicationPod.documented().replace("shop-app", "reports")))
        .startsWith("transaction: Unauthorized", "orders: 1");
  }

  @Test
  @Tag("long")
  @Tag("chart")
  @Tag("migrated")
  @Order(2)
  void itScalesToFiveAndBackAndTheRemainingMembersKeepTheirIds() throws Exception {
    step(
        "scale",
        () -> {
          Map<String, Integer> ids = set.ids();
          String scale = forTheMembers(documented("operate/scale", "setkeeper scale"));
          try (ConfigWatch watch = ConfigWatch.start(set)) {
            terminal.type(scale.replaceFirst("--replicas.\\d+", "--replicas=5"));
            watch.awaitAtRest(5, 5);
            applyAgain();
            terminal.type(scale.replaceFirst("--replicas.\\d+", "--replicas=3"));
            watch.awaitAtRest(3, 3);
            assertThat(watch.violations()).isEmpty();
          }
          assertThat(set.ids()).isEqualTo(ids);
        });
  }

  @Test
  @Order(3)
  void thePrimarysDiskStallsAndItsMemberRejoinsAfterAFailoverAndARestart() throws Exception {
    restartingStep(
        "stalled disk",
        () -> {
          NodeFailure.awaitQuickFailover(nodes, set);
          String pod = set.primary();
          int restarts = set.restarts(pod, "mongo");
          Map<String, String> others = shop.containers();
          others.keySet().removeIf(it -> it.equals(pod + "/mongo") || it.startsWith("shop-router"));

          try (DiskFault _ = DiskFault.stall(set, List.of(pod))) {
            awaitAnotherPrimaryThan(pod);
            if (IS_SHARDED) {
              application.awaitPendingWrite();
            }
            application.awaitWrites();
            awaitReportsOfTheStalledDisk(pod);
            // Writes can resume before the restart, and a member whose disk has returned needs
            // none.
            TestSet.patiently("the kubelet's kill of the mongod of " + pod)
                .until(() ->
                    shop.events("Killing").stream()
                        .anyMatch(it -> it.contains("mongo failed liveness probe")));
          }

          TestSet.patiently("the restart of " + pod)
              .until(() -> set.restarts(pod, "mongo") > restarts);
          set.awaitWhole(3, 3);
          awaitHealthy();
          assertThat(set.restarts(pod, "mongo")).isEqualTo(restarts + 1);
          assertThat(shop.containers()).containsAllEntriesOf(others);
          assertThat(
                  terminal.type("setkeeper history statefulset/%s -n shop".formatted(set.name())))
              .containsIgnoringCase("disk stalled");
        });
  }

  /** Asks only the other members, because a request to the stalled one would time out. */
  private void awaitAnotherPrimaryThan(String pod) {
    TestSet.patiently("another primary than " + pod)
        .until(() ->
            set.pods().stream()
                .filter(it -> !it.getMetadata().getName().equals(pod))
                .flatMap(it -> set.mongods().ask(it).stream())
                .anyMatch(Seen::writable));
  }

  private void awaitReportsOfTheStalledDisk(String pod) {
    TestSet.patiently("the reports of the stalled disk")
        .untilAsserted(() -> {
          assertThat(shop.events("DiskStalled")).isNotEmpty();
          Run status = status();
          assertThat(status.out().replaceAll("\\s+", " ")).contains(pod, "disk has stalled");
          assertThat(status.exitCode()).isEqualTo(1);
        });
  }

  @Test
  @Tag("long")
  @Tag("migrated")
  @Order(4)
  void thePrimarysNodeDiesAndThePrintedCommandReplacesItsMember() throws Exception {
    restartingStep(
        "dead node",
        () -> {
          NodeFailure failure = NodeFailure.ofThePrimary(nodes, set);
          if (IS_SHARDED) {
            application.awaitPendingWrite();
          }
          application.awaitWrites();
          terminal.type(failure.advice("setkeeper replace pod/" + failure.pod()));
          String log = failure.isSurvived();
          if (VARIANT.equals("create")) {
            assertThat(set.log(failure.pod(), "seed")).contains("Seeded from the backup");
            assertThat(log).doesNotContain(NodeFailure.INITIAL_SYNC);
          } else {
            assertThat(log).contains(NodeFailure.INITIAL_SYNC);
          }
          awaitTheDeclaredOplogSize();
        });
  }

  @Test
  @Tag("long")
  @Tag("chart")
  @Order(5)
  void theVolumesGrowUnderTheRunningPodsAlthoughTheCommandIsKilled() throws Exception {
    step(
        "resize",
        () -> {
          Cli resize =
              terminal.command(
                  forTheMembers(documented("operate/storage", "setkeeper resize"))
                      .replaceFirst("\\d+Gi", "200Gi"));
          new Volumes(set)
              .growUnderTheirPods(
                  "200Gi",
                  () -> {
                    resize.killAt(set.name() + "-1");
                    resize.ok();
                  });
          assertThat(resize.ok()).contains("There is nothing to do");
        });
  }

  @Test
  @Tag("chart")
  @Tag("migrated")
  @Order(6)
  void theApplicationsPasswordIsRotatedInSpiteOfInterruptions() throws Exception {
    step("application's password", this::rotateTheApplicationsPassword);
  }

  @Test
  @Tag("long")
  @Tag("chart")
  @Tag("migrated")
  @Order(7)
  void theKeyFileAndTheSidecarsPasswordAreRotatedInSpiteOfInterruptions() throws Exception {
    restartingStep(
        "key file and password",
        () -> {
          String key = shop.secret("shop-auth", "key");
          assertThat(interrupted(documented(ROTATION, "rotate key-file")))
              .contains("is already in progress", "with the new key");
          assertThat(shop.secret("shop-auth", "key")).doesNotContain(key);
          rotateTheSidecarsPassword();
        });
  }

  private void rotateTheApplicationsPassword() {
    String user = shop.secret("shop-app", "username");
    String password = shop.secret("shop-app", "password");
    Cli rotate = terminal.command(documented(ROTATION, "rotate password .*--user shop-app"));
    Cli finish =
        terminal.command(documented(ROTATION, "rotate password (?=.*--user shop-app).*--finish"));
    rotate.killAt("Wrote the user");
    assertThat(rotate.ok()).contains("is already in progress");
    String next = application.start();

    Run early = finish.run();
    assertThat(early.err())
        .contains(user + "@shop", "(%s)".formatted(application.oldest()))
        .doesNotContain("(%s)".formatted(next));
    assertThat(early.exitCode()).isEqualTo(2);

    application.stop();
    finish.killAt("Asked the sidecar");
    assertThat(finish.ok()).contains(user + "-alt@shop is the only user");
    assertThat(shop.database("admin").getCollection("system.users").distinct("user", String.class))
        .contains(user + "-alt")
        .doesNotContain(user);
    assertThat(Declared.published(set, shop.pods()))
        .contains("Dropping user " + user + "@shop")
        .doesNotContain(password, shop.secret("shop-app", "password"));
  }

  private void rotateTheSidecarsPassword() throws IOException {
    String next = "battery-staple";
    Cli rotate =
        terminal
            .command(documented(ROTATION, "rotate password (?!.*--user)") + " --password-stdin")
            .reading(
                Files.writeString(terminal.shell().directory().resolve("password"), next + "\n"));
    rotate.killAt("Replacing the pods");
    assertThat(rotate.run().succeeded().all())
        .contains("is already in progress", "with the new password")
        .doesNotContain(next);
    assertThat(shop.secret("shop-auth", "password")).isEqualTo(next);
  }

  @Test
  @Tag("long")
  @Tag("chart")
  @Order(8)
  void certificatesFromTheCommandAndTheCronJobAreLoadedWithoutARestartOfAMember() throws Exception {
    step(
        "certificate",
        () -> {
          Map<String, String> members = shop.containers();
          members.keySet().removeIf(name -> name.startsWith("shop-router"));
          MemberCertificates certificates = new MemberCertificates(shop);
          certificates.renewWith(terminal, documented(ROTATION, "rotate certificates"));
          certificates.renewByTheCronJob(terminal);
          assertThat(shop.containers()).containsAllEntriesOf(members);
        });
  }

  @Test
  @Tag("long")
  @Tag("chart")
  @Order(9)
  void theCaIsReplacedWithOneRestartOfTheApplication() throws Exception {
    restartingStep(
        "CA",
        () -> {
          String former = shop.secret("shop-tls", "ca.crt").strip();
          terminal.type(documented(ROTATION, "rotate certificates .*--new-ca"));
          application.restart();
          terminal.type(documented(ROTATION, "rotate certificates"));
          assertThat(shop.secret("shop-tls", "ca.crt")).doesNotContain(former);
        });
  }

  @Test
  @Tag("long")
  @Order(10)
  void aForeignCaInTheSecretIsNamedAndThePrintedCommandsUndoIt() throws Exception {
    restartingStep(
        "foreign CA",
        () -> {
          String secondary = set.name() + (set.primary().endsWith("-1") ? "-0" : "-1");
          Authority foreign = Authority.named("foreign");
          String certificate =
              foreign.memberPem("*.%s.%s.svc.cluster.local".formatted(set.name(), set.namespace()));
          var _ =
              set.client()
                  .secrets()
                  .inNamespace(set.namespace())
                  .withName("shop-tls")
                  .edit(it ->
                      it.edit()
                          .withStringData(
                              Map.of("ca.crt", foreign.pem(), "tls-combined.pem", certificate))
                          .build());
          set.delete(secondary);

          // A shard member that can't reach the config servers opens no port.
          String said =
              awaitStatus(
                  (IS_SHARDED
                          ? "wrong files: kubectl delete pod %s"
                          : "TLS handshakes with %s fail")
                      .formatted(secondary));
          assertThat(said)
              .contains("secret/shop-tls", "its CA has not signed")
              .doesNotContain("DOWN", "recover-from");
          application.awaitWrites();
          terminal.type(Printed.command(said, "setkeeper rotate certificates"));
          terminal.type(Printed.command(said, "kubectl delete pod"));
        });
  }

  @Test
  @Tag("long")
  @Tag("chart")
  @Order(11)
  @ClusterNeeds(ClusterNeeds.Thing.RELEASES)
  void anInterruptedUpgradeResumesAndBackupsWorkWithTheNewVersion() throws Exception {
    restartingStep(
        "upgrade",
        () -> {
          String former = firstImage.replaceFirst(".*:", "");
          String next = target.releaseImages().getLast().replaceFirst(".*:", "");
          String said =
              interrupted(
                  documented(UPGRADE, "upgrade (?!.*--dry-run).*--to")
                      .replaceFirst("--to \\S+", "--to " + next));
          UpgradeIT.runs(set, next, former);
          applyAgain();

          assertThat(
                  terminal.type(
                      Printed.command(
                              said, "setkeeper upgrade", "--finish", "-f " + installation.files())
                          + " --backup-first"))
              .containsSubsequence("found identical data", "with all its features");
          UpgradeIT.runs(set, next, next);
          assertThat(terminal.run(documented(UPGRADE, "--back")).err()).contains("Can't roll back");
          applyAgain();
          assertThat(terminal.type(documented("backup/configure", "setkeeper backup now")))
              .contains("found identical data");
        });
  }

  @Test
  @Tag("long")
  @Order(12)
  void aDroppedCollectionIsReadFromThePastAndRestored() throws Exception {
    restoringStep(
        "past data",
        () -> {
          MongoCollection<Document> orders = shop.database("shop").getCollection("orders");
          orders.insertOne(new Document("item", "earlier"));
          List<Document> before = orders.find().into(new ArrayList<>());
          Instant time = Backups.thisSecond();
          orders.drop();

          copyTheOrdersBackFrom(time);

          assertThat(orders.find()).isNotEmpty().containsExactlyElementsOf(before);
          sockets.assertWasRefusedBy(".*-at-.* /data/db");
        });
  }

  private void copyTheOrdersBackFrom(Instant time) throws IOException {
    Files.writeString(terminal.shell().directory().resolve("write.py"), TRY_TO_WRITE);
    String commands = at(time, RESTORE.block("sh", "mongorestore"));
    String said =
        terminal.type(
            IS_SHARDED
                ? commands
                : commands.replace("'mongodump", "'python-current write.py && mongodump"));
    if (!IS_SHARDED) {
      assertThat(said).contains("write: NotWritablePrimary");
    }
    TestSet.patiently("the deletion of the temporary namespace")
        .until(() -> set.client().namespaces().withName(BackupIT.namespace(said)).get() == null);
  }

  private static String at(Instant time, String commands) {
    return commands.replaceFirst("'\\d{4}-[^']*'", time.toString());
  }

  @Test
  @Tag("long")
  @Order(13)
  void aDropAndADeleteManyAreFoundAndUndoneWithThePrintedCommands() throws Exception {
    restoringStep(
        "accidents",
        () -> {
          MongoCollection<Document> carts = shop.database("shop").getCollection("carts");
          MongoCollection<Document> visits = shop.database("shop").getCollection("visits");
          carts.insertOne(new Document("item", "before"));
          String index = carts.createIndex(new Document("item", 1));
          List<String> ids = visits.distinct("_id", String.class).into(new ArrayList<>());
          carts.drop();
          carts.insertOne(new Document("item", "after"));
          visits.deleteMany(Filters.in("_id", ids));
          assertThat(application.missingIn(shop.database("shop"))).isNotEmpty();

          String search = documented("backup/find-accident", "setkeeper backup log");
          String log =
              TestSet.patiently("both accidents in the log")
                  .until(() -> terminal.type(search), it -> it.contains("documents deleted"));
          for (String name : List.of("shop.carts", "shop.visits")) {
            terminal.type(Printed.command(log, "setkeeper undo", ":" + name) + " --yes");
          }

          assertThat(carts.distinct("item", String.class))
              .containsExactlyInAnyOrder("before", "after");
          assertThat(carts.listIndexes()).map(it -> it.getString("name")).contains(index);
          sockets.assertWasRefusedBy(".* /data/db/setkeeper-restore-collections-.*");
        });
  }

  @Test
  @Tag("chart")
  @Tag("migrated")
  @Order(14)
  void theNamespaceAndItsBucketAreLostAndTheSetReturnsFromTheSecondRepository() throws Exception {
    restoringStep(
        "lost namespace",
        () -> {
          assertThat(terminal.type(documented(REPOSITORIES, "setkeeper backup copy")))
              .contains("copies its backups to " + secondBucket.addressInCluster());
          application.stop();
          Instant stopped = Instant.now();
          FlippedByte.isReported(terminal, set, bucket);
          sockets.assertWasRefusedBy(".* /work/test/copy");
          sockets.assertWasRefusedBy(".* /work/test/proof/files");
          shop.awaitSecondRepository(stopped);
          set.deleteNamespace();
          bucket.close();

          Terminal withKeys = terminal.with(secondBucket.forWriting());
          String restore =
              Installation.DISASTER
                  .command("setkeeper restore --from .*--into shop")
                  .replaceFirst(
                      "--from \\S+",
                      "--from %s --repository-in-cluster %s"
                          .formatted(secondBucket.address(), secondBucket.addressInCluster()));
          Run refused = withKeys.run(restore);
          assertThat(refused.err())
              .contains("would keep this command's storage keys", "--keep-storage-keys");
          assertThat(refused.exitCode()).isEqualTo(2);
          assertThat(set.client().namespaces().withName(set.namespace()).get()).isNull();
          String said = withKeys.type(restore + " --keep-storage-keys");
          assertThat(said)
              .contains("Backups are enabled", "shop-app-connection is ready")
              .doesNotContain("TTL indexes");
          sockets.assertWasRefusedBy("%s/%s-\\d /data/db".formatted(set.namespace(), set.name()));
          if (VARIANT.equals("create")) {
            assertRestoredInParallel(said);
          }
          awaitTheDeclaredOplogSize();
          restrictPods();
          var _ = application.start();
          application.awaitWrites();
          if (!VARIANT.equals("create")) {
            installation.takeOver();
            awaitHealthy();
          }
          assertThat(terminal.type(moveTo("shop-backup")))
              .contains("backs up to " + secondBucket.addressInCluster())
              .doesNotContain("Replacing the pods");
          rotateTheBackupPassword();
        });
    awaitArchive("any step after the lost namespace", lastStepFinished);
  }

  private void assertRestoredInParallel(String said) {
    assertThat(said).contains("shop-2: Restored the data");
    Instant ready =
        set.pod("shop-0").getStatus().getConditions().stream()
            .filter(it -> it.getType().equals("Ready") && it.getStatus().equals("True"))
            .map(it -> Instant.parse(it.getLastTransitionTime()))
            .findFirst()
            .orElseThrow();
    assertThat(Instant.parse(set.pod("shop-2").getMetadata().getCreationTimestamp()))
        .as("the creation of shop-2")
        .isBefore(ready);
  }

  private void rotateTheBackupPassword() {
    String command = documented(REPOSITORIES, "rotate backup-password");
    Cli rotate = terminal.command(command);
    String created =
        rotate.linesUntil(it -> it.startsWith("Created secret/"), TestSet.TIMEOUT).getLast();
    assertThat(created).startsWith("Created secret/");
    String secret = created.replaceFirst("Created secret/([-\\w]+).*", "$1");
    rotate.killAt("accepts both passwords");
    rotate.killAt("Replacing the pods");
    if (VARIANT.equals("create")) {
      // The files are applied in the middle of the rotation, so that both share a rolling restart.
      installation.takeOver();
    }
    shop.awaitRollouts();
    Terminal former = terminal.with(secondBucket.forWriting());
    // The previous password still works.
    former.type("restic --no-cache --no-lock -r %s cat config".formatted(secondBucket.address()));
    if (installation instanceof Installation.Chart) {
      Run unsaved = rotate.run();
      assertThat(unsaved.err()).contains("kubectl get secret " + secret, "--secret " + secret);
      assertThat(unsaved.exitCode()).isEqualTo(2);
      killAfterTheRemoval(terminal.command(command + " --secret " + secret), former);
    } else {
      killAfterTheRemoval(rotate, former);
      assertThat(terminal.shell().directory().resolve("shop/private/secrets.yaml"))
          .content()
          .contains(secret);
    }
    assertThat(terminal.type(command + " --secret " + secret)).contains("have the new password");

    String list = "setkeeper backup list --from " + secondBucket.address();
    assertThat(former.run(list).err()).contains("is wrong");
    assertThat(
            former
                .with(Map.of("RESTIC_PASSWORD", shop.secret(secret, "RESTIC_PASSWORD")))
                .type(list))
        .contains("Restorable");
  }

  /** If a restic was killed with its pod, the printed command removes its lock. */
  private void killAfterTheRemoval(Cli rotate, Terminal withCredentials) {
    String removed = "Removed the previous password";
    String last =
        rotate
            .linesUntil(
                it -> it.contains(removed) || it.contains("restic -r"), Duration.ofMinutes(10))
            .getLast();
    if (!last.contains(removed)) {
      withCredentials.type(
          Printed.command(last, "restic -r", "unlock")
                  .replace(secondBucket.addressInCluster(), secondBucket.address())
              + " --no-cache");
      rotate.killAt(removed);
    }
  }

  private String moveTo(String secret) {
    return documented(REPOSITORIES, "backup move (?!.*--force)")
        .replaceFirst("--to \\S+", "--to " + secret);
  }

  @Test
  @Tag("long")
  @Tag("chart")
  @Order(15)
  void anInPlaceRestoreIsResumedAfterAKillAndKeepsTheConnectionSecret() throws Exception {
    restartingStep(
        "in-place restore",
        () -> {
          String uri = shop.secret("shop-app-connection", "uri");
          application.stop();
          BsonTimestamp drop =
              shop.database("shop")
                  .runCommand(new Document("drop", "visits"))
                  .get("operationTime", BsonTimestamp.class);
          String log =
              TestSet.patiently("the drop in the log")
                  .until(
                      () ->
                          terminal.type(
                              documented("backup/find-accident", "setkeeper backup log")
                                  + " --collection shop.visits --since @"
                                  + (drop.getTime() - 30)),
                      it -> it.contains("collection dropped"));
          String time = log.replaceFirst("(?s).*setkeeper undo (drop:\\S+).*", "$1");
          Cli restore =
              terminal.command(
                  documented("backup/restore-in-place", "--to").replaceFirst("'[^']*'", time)
                      + " --yes");

          restore.killAt("Replacing the PVCs");
          terminal.type(Printed.command(restore.ok(), "setkeeper restore", "--finish"));

          assertThat(shop.secret("shop-app-connection", "uri")).isEqualTo(uri);
          sockets.assertWasRefusedBy(".*/%s-restored?-.* /data/db".formatted(set.name()));
          awaitTheDeclaredOplogSize();
          var _ = application.start();
        });
  }

  @Test
  @Tag("long")
  @Tag("chart")
  @Order(16)
  void theBackupsMoveToAnotherBucketWithTheirHistoryAlthoughTheCommandIsKilled() throws Exception {
    restartingStep(
        "move",
        () -> {
          Map<String, String> variables = secondBucket.forWriting();
          variables.put("RESTIC_REPOSITORY", secondBucket.addressInCluster() + "-new");
          set.putSecret("shop-backup-new", variables);
          long earliest = set.backups().report().at("/windows/0/from").asLong();
          Cli move = terminal.command(moveTo("shop-backup-new"));

          move.killAt("Replacing the pods");
          move.killAt("has caught up");
          assertThat(move.ok()).contains("backs up to " + secondBucket.addressInCluster() + "-new");

          shop.awaitArchive(Instant.now());
          assertThat(set.backups().report().at("/windows/0/from").asLong()).isEqualTo(earliest);
        });
  }

  /**
   * Runs a step, and then checks what must hold after each. After a failure, the later steps fail
   * at once.
   */
  private void step(String name, Scenario step) throws Exception {
    assertNoStepHasFailed();
    failedStep = Optional.of(name);
    Instant begun = Instant.now();
    step.run();
    lastStepFinished = Instant.now();

    applyAgain();
    Map<String, String> containers = shop.containers();
    application.awaitWrites();
    assertThat(application.missingIn(shop.database("shop"))).as("lost writes").isEmpty();
    assertThat(shop.containers()).isEqualTo(containers);
    assertThat(sockets.findings()).as("what a client without credentials has found").isEmpty();

    System.out.printf(
        "Figures: %s, %s: %d s, longest stall %d ms%n",
        VARIANT,
        name,
        Duration.between(begun, lastStepFinished).toSeconds(),
        application.takeLongestStall().toMillis());
    failedStep = Optional.empty();
  }

  /**
   * Runs a step that restarts members. The oplog of all earlier steps must be archived first,
   * because a restart could hide that one of them has stopped the archiving.
   */
  private void restartingStep(String name, Scenario step) throws Exception {
    awaitArchive(name, lastStepFinished);
    step(name, step);
  }

  /** Runs a step that needs a base backup. */
  private void restoringStep(String name, Scenario step) throws Exception {
    awaitArchive(name, Instant.EPOCH);
    step(name, step);
  }

  private void awaitArchive(String step, Instant time) {
    assertNoStepHasFailed();
    failedStep = Optional.of("the oplog archive before: " + step);
    Map<String, String> containers = shop.containers();
    shop.awaitArchive(time);
    assertThat(shop.containers()).isEqualTo(containers);
    failedStep = Optional.empty();
  }

  private void assertNoStepHasFailed() {
    assertThat(failedStep)
        .as(
            "an earlier step that failed. To run a step alone: .ci/e2e -Dit.test='LifecycleIT#METHOD'")
        .isEmpty();
  }

  private void applyAgain() {
    awaitHealthy();
    List<String> declared = shop.declared();
    installation.applyAgain();
    assertThat(shop.declared()).as("replicas and pod templates after an apply").isEqualTo(declared);
  }

  /** Restored files can have the size already, so the declaration is checked too. */
  private void awaitTheDeclaredOplogSize() {
    assertThat(
            set.client()
                .apps()
                .statefulSets()
                .inNamespace(set.namespace())
                .withName(set.name())
                .require()
                .getMetadata()
                .getAnnotations())
        .containsEntry("oplog.setkeeper.io/size", Installation.OPLOG_MEBIBYTES + "Mi");
    Document stats = new Document("collStats", "oplog.rs");
    TestSet.patiently("the declared oplog size on every member")
        .ignoreExceptions()
        .untilAsserted(() ->
            assertThat(set.pods())
                .map(it -> set.mongods().database(it, "local").runCommand(stats))
                .map(it -> Mongods.number(it, "maxSize") >> 20)
                .hasSize(3)
                .containsOnly(Installation.OPLOG_MEBIBYTES));
  }

  private void awaitHealthy() {
    shop.awaitRollouts();
    terminal.type("setkeeper status -n shop --wait --timeout 10m");
  }

  private Run status() {
    return terminal.run("setkeeper status -n shop");
  }

  private String awaitStatus(String text) {
    return TestSet.patiently("a status with: " + text)
        .pollInterval(Duration.ofSeconds(5))
        .until(() -> status().out(), out -> out.contains(text));
  }

  private void restrictPods() {
    terminal.type("kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted");
  }

  private String interrupted(String command) throws IOException {
    TestSet first = IS_SHARDED ? set.beside("shop-config") : set;
    return new Interruptions(first, terminal.command(command)).survivedBy();
  }

  /** A command from a page in {@code docs/}, for the files of this installation. */
  private String documented(String page, String regex) {
    return new Page("docs/%s.md".formatted(page))
        .command(regex)
        .replace("statefulset/shop", IS_SHARDED ? "cluster/shop" : "statefulset/shop")
        .replace("-f shop", "-f " + installation.files());
  }

  /** In a sharded cluster, a command for one replica set must name it. */
  private String forTheMembers(String command) {
    return command.replace("cluster/shop", "statefulset/" + set.name());
  }
}
