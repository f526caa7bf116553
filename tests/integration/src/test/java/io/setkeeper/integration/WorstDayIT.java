package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.SandboxSetup;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A sandbox with authentication and TLS is deleted. Only the directory of its backups is left. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WorstDayIT {
  private static final String PASSWORD = SandboxSetup.PASSWORD;

  @RegisterExtension
  private static final TestSet production = TestSet.inSandbox().secured().stopped().build();

  @RegisterExtension private static final TestSet restored = TestSet.inSandbox().stopped().build();

  private final String repository = production.backups().repository().toString();
  private final Path manifests = production.directory().resolve("secured.yaml");
  private final Cli laptop = restored.cli();

  @BeforeAll
  void productionIsLost() {
    production.cli().up("--backup=" + repository, "-f", manifests.toString());
    production.backups().awaitArchived(production.orders().add(7));
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(2))
        .until(() -> production.cli().ok("backup", "list").contains("format 2"));
    production.cli().run("down", "--volumes", "--force");
  }

  @Test
  @Order(1)
  void theRepositoryListsTheSetAndKeepsNoneOfItsSecrets() {
    JsonNode listed =
        JsonMapper.shared()
            .readTree(laptop.ok("backup", "list", "--from", repository, "-o", "json"));

    assertThat(listed.at("/statefulSets/0/name").asString()).isEqualTo("mongo");
    assertThat(listed.at("/statefulSets/0/replicaSets/0/windows")).isNotEmpty();
    assertThat(restic("dump", descriptions().getLast(), "/statefulset.json"))
        .contains("\"keeper\"", "mongo-users")
        .doesNotContain(PASSWORD, "kkkkkk", "PRIVATE KEY");
  }

  @Test
  @Order(2)
  void aMistakeIsRefusedBeforeASandboxStarts() {
    Run wrong =
        laptop
            .with(Map.of("RESTIC_PASSWORD", "guess"))
            .run("restore", "--from", repository, "--to=latest");
    Run early = laptop.run("restore", "--from", repository, "--to=2001-02-03 04:05:06");

    assertThat(wrong.out()).contains("The password for the repository", "is wrong");
    assertThat(early.out()).contains("It can be restored to any point in time from");
    assertThat(List.of(wrong.exitCode(), early.exitCode())).containsOnly(2);
    assertThat(laptop.state()).doesNotExist();
  }

  @Test
  @Order(3)
  void theLastSecondComesBackWithNewCredentialsAndNothingIsWrittenToTheRepository()
      throws IOException {
    Map<Path, FileTime> before = changes();

    List<String> said =
        laptop.ok("restore", "--from", repository, "--to=latest", "--timeout=5m").lines().toList();

    assertThat(said).anyMatch(line -> line.startsWith("The user keeper has a new password"));
    assertHasTheOrder(said.getLast(), newPassword());
    assertThat(changes()).isEqualTo(before);
    laptop.ok("down", "--volumes", "--force");
  }

  @Test
  @Order(4)
  void formatOneIsOpenedWithItsManifests() {
    descriptions().forEach(id -> restic("forget", id));
    assertThat(laptop.run("at", "latest", "--from", repository).out())
        .contains("format 1", "-f FILE");

    try (Connected at =
        Connected.of(
            laptop.bare(),
            "at",
            "latest",
            "--from",
            repository,
            "-f",
            manifests.toString(),
            "--login")) {
      assertThat(Orders.of(at.client()).find()).containsExactly(new Document("_id", 7));
    }
  }

  private String newPassword() {
    try (Kube kube = Kube.open(laptop.state().resolve("kubeconfig"))) {
      JsonNode secret =
          kube.list(Kind.SECRET, "").stream()
              .filter(it -> Json.name(it).equals("mongo-users"))
              .findFirst()
              .orElseThrow();
      return new String(
          Base64.getDecoder().decode(Json.text(secret, "data", "password")),
          StandardCharsets.UTF_8);
    }
  }

  /** The time of a directory changes with each lock in it. */
  private Map<Path, FileTime> changes() throws IOException {
    Map<Path, FileTime> times = new HashMap<>();
    try (Stream<Path> files = Files.walk(Path.of(repository))) {
      for (Path file : files.toList()) {
        times.put(file, Files.getLastModifiedTime(file));
      }
    }
    return times;
  }

  private List<String> descriptions() {
    return JsonMapper.shared()
        .readTree(restic("snapshots", "--json"))
        .valueStream()
        .filter(snapshot -> snapshot.path("tags").toString().contains("description="))
        .map(snapshot -> snapshot.path("id").asString())
        .toList();
  }

  private String restic(String... words) {
    Stream<String> start =
        Stream.of("restic", "--no-cache", "-r", repository, "-p", repository + "/password");
    return Run.ok(Stream.concat(start, Stream.of(words)).toList());
  }

  private static void assertHasTheOrder(String uri, String password) {
    try (MongoClient client = production.as("keeper:" + password).connect(uri)) {
      assertThat(Orders.of(client).find()).containsExactly(new Document("_id", 7));
    }
  }
}
