package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.SandboxSetup;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Restores from an isolated repository, which has also received backdated, unusable snapshots. */
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL, Need.MONGOSH})
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class IsolatedRecoveryIT {
  private static final String USER = "o'brien \"$x\"";

  @RegisterExtension
  private static final TestSet set =
      TestSet.inSandbox().secured().backups(BackupsBy.MODERNIZE).build();

  private final Orders orders = set.orders().in("default");
  private final String source = set.backups().repository().toString();
  private final String from = "--from=" + set.directory().resolve("isolated");
  private final Cli setkeeper = set.cli().with(Map.of("RESTIC_PASSWORD", "isolated"));
  private Instant time = Instant.EPOCH;
  private Instant arrival = Instant.EPOCH;

  @BeforeAll
  void forgedSnapshotsFollowTheRealOnes() throws IOException {
    try (MongoClient client = set.connect()) {
      client
          .getDatabase("shop")
          .runCommand(
              new Document("createUser", USER)
                  .append("pwd", "leaked")
                  .append("roles", List.of("read")));
    }
    time = orders.add("wanted");
    set.backups().awaitArchived(orders.add("accident"));
    TestSet.patiently("a description")
        .until(() -> restic("snapshots", "--json").contains("description="));
    var _ = pull().succeeded();
    arrival = orders.add("intrusion").plusSeconds(1);
    set.backups().awaitArchived(arrival);
    Matcher real =
        Pattern.compile("\"(set=\\w+)\",\"copy=(\\d+)\\.").matcher(restic("snapshots", "--json"));
    assertThat(real.find()).isTrue();
    Path junk = Files.writeString(set.directory().resolve("junk"), "junk");
    for (String what : List.of("copy=" + real.group(2) + ".%d.0", "description=%1$d.%1$d.forged")) {
      String tags =
          "of=default/mongo," + real.group(1) + "," + what.formatted(time.getEpochSecond());
      restic("backup", "--tag", tags, junk.toString());
    }
    Run second = pull();
    assertThat(Json.parse(setkeeper.ok("backup", "list", from, "-o=json")).findValuesAsString("at"))
        .as(second.out())
        .contains(Long.toString(time.getEpochSecond()));
  }

  @Test
  @Order(1)
  void theListAndTheLogKeepTheCutoff() {
    String cutoff = "--received-before=" + arrival;

    assertThat(setkeeper.ok("backup", "list", from)).contains("This is an isolated repository");
    assertThat(setkeeper.ok("backup", "list", from, cutoff)).contains("Ignoring");
    assertThat(setkeeper.ok("backup", "log", from, cutoff)).contains("Searched the oplog");
    try (Connected past = Connected.of(setkeeper, "at", "latest", from, cutoff, "--login")) {
      assertThat(ids(past.client(), "orders")).contains("accident").doesNotContain("intrusion");
    }
  }

  @Test
  @Order(2)
  void aCollectionComesBackWithoutTheForgedBackup() {
    String said =
        setkeeper.ok(
            "restore", "--collection=shop.orders", "--as=shop.before", "--to=" + time, from);

    assertThat(said).contains("rotate key-file").doesNotContain("Falling back");
    try (MongoClient client = set.connect()) {
      assertThat(ids(client, "before")).containsExactly("wanted");
    }
    assertThat(set.kubectl().ok("get", "secrets")).doesNotContain("setkeeper-restore");
  }

  @Test
  @Order(3)
  void anInPlaceRestoreEndsWithCommandsThatReplaceThePasswordsAndTheRepository() {
    Run unconfirmed = setkeeper.run("restore", "--in-place", "--to=" + time, from);
    assertThat(unconfirmed.out()).contains("was not confirmed").doesNotContain("Falling back");
    assertThat(set.kubectl().ok("get", "secrets")).doesNotContain("setkeeper-restore");

    String said = set.cli().ok("restore", "--in-place", "--yes");

    assertThat(orders.ids()).containsExactly("wanted");
    Path repository = set.directory().resolve("new");
    // The test's CA is not Setkeeper's, and the key file's rotation has tests of its own.
    said.lines()
        .filter(it ->
            it.matches("  (setkeeper|kubectl|uri=).*")
                && !it.matches(".*rotate (certificates|key-file).*"))
        .forEach(it -> type(it, repository));
    try (MongoClient client = set.as("keeper:" + set.secret("mongo-users", "password")).connect()) {
      assertThat(ids(client, "orders")).containsExactly("wanted");
    }
    assertThat(set.secret("mongo-users", "password")).isNotEqualTo(SandboxSetup.PASSWORD);
    type(
        "uri=$(setkeeper uri --state '%s') && mongosh \"$uri\" --eval 'db.getSiblingDB(\"shop\").auth(process.env.NAME, \"new\")'"
            .formatted(set.cli().state()),
        repository);
    TestSet.patiently("the new repository").until(() -> Files.exists(repository.resolve("config")));
  }

  private static List<String> ids(MongoClient client, String collection) {
    return client
        .getDatabase("shop")
        .getCollection(collection)
        .distinct("_id", String.class)
        .into(new ArrayList<>());
  }

  /** Runs a command in sh, where the CLI takes its credentials from the set's Secrets. */
  private static void type(String command, Path repository) {
    ProcessBuilder builder = set.cli().bare().builder();
    String function =
        builder.command().stream()
            .map(ShellWord::of)
            .collect(Collectors.joining(" ", "setkeeper() { ", " \"$@\"; }\n"));
    Map<String, String> variables = builder.environment();
    variables.keySet().removeIf(it -> it.startsWith("MONGODB_"));
    variables.putAll(Map.of("NEW_REPOSITORY", repository.toString(), "NAME", USER));
    List.of("RESTIC_PASSWORD", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "PASSWORD_1")
        .forEach(it -> variables.put("NEW_" + it, "new"));
    var _ = Run.of(builder.command("sh", "-c", function + command)).succeeded();
  }

  private Run pull() {
    return set.cli()
        .bare()
        .with(Map.of("RESTIC_PASSWORD", password(), "ISOLATED_RESTIC_PASSWORD", "isolated"))
        .run(
            "backup",
            "pull",
            "--from=" + source,
            from.replace("--from", "--to"),
            "--no-restore-test");
  }

  private static String password() {
    return set.secret("mongo-backup-password", "RESTIC_PASSWORD");
  }

  private String restic(String... words) {
    List<String> command =
        Stream.concat(Stream.of("restic", "--no-cache", "-r", source), Stream.of(words)).toList();
    return TestSet.patiently("an unlocked repository")
        .until(
            () -> Run.of(set.directory(), Map.of("RESTIC_PASSWORD", password()), command),
            it -> !it.all().contains("locked"))
        .succeeded()
        .out();
  }
}
