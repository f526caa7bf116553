package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoCredential;
import com.mongodb.MongoSecurityException;
import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Mongods;
import io.setkeeper.fixture.Node;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * An intruder takes over the reference set with all its Secrets. Its owner types the commands of
 * the manual and of the messages. A second namespace stands for the other Kubernetes cluster.
 */
@Tag("long")
@Tag("cluster")
@Needs({Need.PYMONGO, Need.RESTIC, Need.S3, Need.MONGOSH})
@ClusterNeeds({
  ClusterNeeds.Thing.WORKERS,
  ClusterNeeds.Thing.MONGOD,
  ClusterNeeds.Thing.BACKUPS,
  ClusterNeeds.Thing.POD_SECURITY
})
@ResourceLock(Nodes.LOCK)
class IntruderIT {
  private static final Page PAGE = new Page("docs/backup/intruder.md");
  private static final String VAULT = "intruder-vault";
  private static final String SOURCE = "s3:https://s3.example.org/shop";
  private static final String ISOLATED = "s3:https://s3.example.net/shop-isolated";

  /** The oldest base backup returns as the newest one, beside a manifest with another image. */
  private static final String FORGERY =
      """
      restic snapshots --json >real.json
      id() { grep -oE "\\"$1=[^{}]*\\"id\\":\\"[0-9a-f]{64}" real.json | sed -n '1s/.*"//p'; }
      base=$(grep -oE 'of=[^"]*","set=[^"]*","copy=[0-9]+' real.json | tail -1 | tr -d '"')
      restic restore "$(id copy)" --target base
      (cd base && restic backup --tag "$base.$date.0" .)
      mkdir manifest
      restic dump "$(id description)" /statefulset.json | sed 's#setkeeper/keeper#intruder/keeper#' >manifest/statefulset.json
      grep -q intruder/keeper manifest/statefulset.json
      (cd manifest && restic backup --tag "${base%,*},description=$date.$date.forged" .)
      until restic forget $(grep -oE '"id":"[0-9a-f]{64}' real.json | cut -d'"' -f4); do sleep 1; done
      """;

  private final Target target = Target.fromProperties();
  private final Node node = target.node().orElseThrow();
  @TempDir private Path directory = Path.of("");
  private int pulls;

  @Test
  void everyPulledWriteReturnsFromTheIsolatedRepositoryAndNoOldPasswordWorks() throws Exception {
    try (Nodes _ = Nodes.up();
        Bucket bucket = bucket("a");
        Bucket isolated = bucket("b");
        TestSet vault = TestSet.existing(target, VAULT, "none");
        TestSet members = TestSet.in(target, "intruder", "shop")) {
      ReferenceSet shop = ReferenceSet.of(members);
      Terminal terminal = Terminal.open(shop.members(), directory);
      new Installation.Created(terminal, bucket, "--storage-class " + DiskFault.STORAGE_CLASS)
          .install(target);
      new ApplicationPod(shop.members()).loadImage(directory);
      terminal.type("setkeeper status -n shop --wait --timeout 10m");
      Application application = new Application(shop.members());
      var _ = application.start();
      shop.database("shop")
          .runCommand(Document.parse("{createUser: 'reports', pwd: 'leaked', roles: ['read']}"));
      List<MongoCredential> known =
          List.of(
              credential("reports", "shop", "leaked"),
              credential("shop-app", "shop", shop.secret("shop-app", "password")),
              credential("setkeeper", "admin", shop.secret("shop-auth", "password")));
      assertThat(known).allMatch(it -> works(it, shop));
      Map<String, String> keys =
          Map.of(
              "key", shop.secret("shop-auth", "key"), "ca.crt", shop.secret("shop-tls", "ca.crt"));

      installTheCronJob(terminal, bucket, isolated);
      shop.awaitArchive(Instant.now());
      killAPull(terminal, vault);
      assertThat(pull(terminal, vault, "Succeeded")).contains("can restore any point in time");
      terminal.type(new Page("docs/backup/configure.md").command("setkeeper backup now"));
      application.stop();
      Instant lastWrite = Instant.now();
      shop.awaitArchive(lastWrite);
      assertThat(pull(terminal, vault, "Succeeded")).contains("Restore test passed");
      Instant arrival = Backups.thisSecond().plusSeconds(1);

      attack(shop, terminal, bucket, lastWrite);
      for (int i = 0; i < 2; i++) {
        assertThat(pull(terminal, vault, "Failed"))
            .contains(
                "changed suspiciously", "it has lost backups of intruder/shop", "Nothing expires");
      }
      assertThat(awaitTheSetsOwnAlarm(terminal)).contains("backup acknowledge");
      destroy(members, bucket);

      try (Bucket fresh = bucket("c")) {
        String said = recover(terminal, isolated, arrival);
        assertThat(application.missingIn(shop.database("shop"))).as("lost writes").isEmpty();
        assertThat(shop.database("shop").listCollectionNames()).doesNotContain("ransom");
        assertThat(shop.declared()).noneMatch(it -> it.contains("intruder/keeper"));
        typeThePrintedCommands(said, terminal, fresh);

        assertThat(known).noneMatch(it -> works(it, shop));
        assertThat(works(credential("reports", "shop", "fresh"), shop)).isTrue();
        assertThat(keys.values())
            .doesNotContain(shop.secret("shop-auth", "key"), shop.secret("shop-tls", "ca.crt"));
        assertThat(
                terminal.type(
                    "kubectl get secrets -n shop -o go-template='{{range .items}}{{range .data}}{{base64decode .}} {{end}}{{end}}'"))
            .contains(fresh.addressInCluster())
            .doesNotContain(
                isolated.forReading().get("RESTIC_PASSWORD"),
                isolated.forReading().get("AWS_SECRET_ACCESS_KEY"));
        var _ = application.start();
        shop.awaitArchive(Instant.now());
      }
    }
  }

  private Bucket bucket(String name) throws IOException {
    return new Bucket(node, Files.createDirectory(directory.resolve(name)));
  }

  private static String inTheVault(String commands) {
    return commands
        .replace("--context vault", "--context prod")
        .replaceAll("(-n|namespace) vault", "$1 " + VAULT);
  }

  /** The test starts each Job itself, so that it knows what has been pulled. */
  private void installTheCronJob(Terminal terminal, Bucket bucket, Bucket isolated) {
    Map<String, String> variables = new HashMap<>(bucket.forReading());
    isolated.forWriting().forEach((name, value) -> variables.put("ISOLATED_" + name, value));
    terminal
        .with(variables)
        .type(
            inTheVault(PAGE.block("sh", "pull-cronjob"))
                .replace(SOURCE, bucket.addressInCluster())
                .replace(ISOLATED, isolated.addressInCluster())
                .replaceFirst(
                    "--backup-image \\S+",
                    "--backup-image %s --mongodb-image %s --schedule @yearly"
                        .formatted(
                            target.keeperImage().replace("/keeper", "/backup"),
                            target.mongodImage())));
    terminal.type(
        inTheVault("kubectl label namespace vault pod-security.kubernetes.io/enforce=restricted"));
  }

  private String startAPull(Terminal terminal) {
    pulls++;
    terminal.type(
        inTheVault(
            "kubectl create job pull-%d --from=cronjob/shop-pull -n vault".formatted(pulls)));
    return "pull-" + pulls;
  }

  private static Optional<Pod> podOf(String job, TestSet vault) {
    return vault
        .client()
        .pods()
        .inNamespace(VAULT)
        .withLabel("job-name", job)
        .list()
        .getItems()
        .stream()
        .findFirst();
  }

  private static String log(Pod pod, TestSet vault) {
    return vault.client().pods().resource(pod).inContainer("pull").getLog();
  }

  private void killAPull(Terminal terminal, TestSet vault) {
    String job = startAPull(terminal);
    TestSet.patiently("the first copy")
        .ignoreExceptions()
        .until(
            () -> log(podOf(job, vault).orElseThrow(), vault).contains("Snapshots left to copy"));
    node.killContainer(podOf(job, vault).orElseThrow(), "pull");
    var _ = awaitEnd(job, vault, "Failed");
  }

  /** Runs a Job whose pod must end in this phase, and returns its log. */
  private String pull(Terminal terminal, TestSet vault, String phase) {
    return awaitEnd(startAPull(terminal), vault, phase);
  }

  private static String awaitEnd(String job, TestSet vault, String phase) {
    Pod pod =
        TestSet.patiently("the end of " + job)
            .until(
                () -> podOf(job, vault),
                it ->
                    it.filter(found -> found.getStatus().getPhase().matches("Succeeded|Failed"))
                        .isPresent())
            .orElseThrow();
    String log = log(pod, vault);
    System.out.println(log);
    assertThat(pod.getStatus().getPhase()).as(log).isEqualTo(phase);
    return log;
  }

  private static void attack(ReferenceSet shop, Terminal terminal, Bucket bucket, Instant date) {
    shop.database("shop").drop();
    shop.database("shop").getCollection("ransom").insertOne(new Document("pay", "us"));
    Map<String, String> variables = new HashMap<>(bucket.forWriting());
    variables.putAll(
        Map.of(
            "RESTIC_REPOSITORY",
            bucket.address(),
            "RESTIC_CACHE_DIR",
            terminal.shell().directory().resolve("cache").toString()));
    terminal.with(variables).type("date=" + (date.getEpochSecond() - 5) + "\n" + FORGERY);
  }

  private static void destroy(TestSet members, Bucket bucket) {
    members.deleteNamespace();
    bucket.close();
  }

  private static String awaitTheSetsOwnAlarm(Terminal terminal) {
    return TestSet.patiently("the loss in the status")
        .pollInterval(Duration.ofSeconds(5))
        .until(
            () -> terminal.run("setkeeper status -n shop").out().replaceAll("\\s+", " "),
            it -> it.contains("disappeared"));
  }

  private static String recover(Terminal terminal, Bucket isolated, Instant arrival) {
    terminal.type(inTheVault(PAGE.command("kubectl patch cronjob")));
    Terminal reader = terminal.with(isolated.forReading());
    String list = reader.type(PAGE.command("backup list").replace(ISOLATED, isolated.address()));
    assertThat(list).contains("isolated repository", "suspicious change");
    reader.type(PAGE.command("backup log").replace(ISOLATED, isolated.address()));
    String said =
        reader.type(
            PAGE.command("setkeeper restore")
                .replace(
                    ISOLATED,
                    isolated.address() + " --repository-in-cluster " + isolated.addressInCluster())
                .replaceFirst("'\\d{4}-[^']*'", arrival.toString()));
    System.out.println(list + said);
    return said;
  }

  private static void typeThePrintedCommands(String said, Terminal terminal, Bucket fresh) {
    Map<String, String> variables =
        new HashMap<>(
            Map.of(
                "MANIFESTS",
                "shop",
                "NEW_PASSWORD_1",
                "fresh",
                "NEW_REPOSITORY",
                fresh.addressInCluster()));
    fresh.forWriting().forEach((name, value) -> variables.put("NEW_" + name, value));
    List<String> commands =
        said.substring(said.indexOf("After an intrusion"))
            .lines()
            .filter(it -> it.matches("  [a-zA-Z].*"))
            .toList();
    assertThat(commands).isNotEmpty();
    commands.forEach(terminal.with(variables)::type);
  }

  private static MongoCredential credential(String user, String database, String password) {
    return MongoCredential.createCredential(user, database, password.toCharArray());
  }

  private static boolean works(MongoCredential credential, ReferenceSet shop) {
    Pod primary = shop.members().pod(shop.members().primary());
    try (Mongods mongods = shop.as(credential)) {
      mongods.database(primary, "admin").runCommand(new Document("ping", 1));
      return true;
    } catch (MongoSecurityException refused) {
      return false;
    }
  }
}
