package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.AzuriteServer;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.HttpsFront;
import io.setkeeper.testkit.MinioServer;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The reference set with backups on MinIO and on Azurite is deleted and restored. Its owner types
 * the commands of the manual and of the messages. The pods reach the servers through a proxy.
 */
@Tag("long")
@Tag("cluster")
@Needs({Need.RESTIC, Need.MINIO, Need.AZURITE})
@ClusterNeeds({ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.BACKUPS, ClusterNeeds.Thing.NODE})
class CloudStorageIT {
  private static final String NODE = "10.244.0.1";
  private static final String STATUS = "setkeeper status -n shop --context prod";

  /** Keeps each JSON document of an IAM command in a file. */
  private static final String AWS = "aws() { printf '%s' \"${@: -1}\" >\"$2.json\"; }\n";

  private final Target target = Target.fromProperties();
  private final List<Background> relays = new ArrayList<>();

  @TempDir private Path directory = Path.of("");

  @AfterEach
  void closeRelays() {
    relays.forEach(Background::close);
  }

  @Test
  void aSetWithoutKeysIsRestoredBesideItselfAndAfterItsNamespaceIsLost() throws IOException {
    try (MinioServer minio = MinioServer.start();
        TestSet members = TestSet.in(target, "cloud-s3", "shop")) {
      ReferenceSet shop = ReferenceSet.of(members);
      Terminal terminal = Terminal.open(members, directory);
      minio.createBucket("acme");
      minio.issuer().trust(terminal.type("kubectl get --raw /openid/v1/jwks"));
      Map<String, String> ofRole = minio.roleVariables("acme/shop", directory);
      String said =
          create(
              terminal,
              minio.front(),
              ofRole,
              "AWS_REGION",
              " --backup-identity " + MinioServer.roleArn());

      assertThat(awaitInStatus(terminal, "lack the permission s3:GetObject"))
          .doesNotContain("disappeared");
      minio.setRolePolicy(printedPolicy(terminal, said));
      addOrders(shop);
      assertThat(members.pod("shop-0").getSpec().getContainers())
          .filteredOn(it -> it.toString().contains("backup-identity"))
          .map(it -> it.getName())
          .containsExactly("backup");
      assertThat(terminal.type("setkeeper backup now -n shop --context prod"))
          .contains("identical");

      String restore = "setkeeper restore shop -n shop --context prod --to latest";
      String into = " --into " + members.namespace() + "-restore";
      assertThat(terminal.type(STATUS)).contains(into);
      assertThat(terminal.run(restore).err()).contains(into);
      try (TestSet copy = TestSet.existing(target, members.namespace() + "-restore", "shop")) {
        assertThat(terminal.type(restore + into))
            .contains("no backups until its cloud identity may write");
        hasTheOrders(ReferenceSet.of(copy));
        TestSet.patiently("the refusal of the restored set's backups")
            .pollInterval(Duration.ofSeconds(3))
            .until(
                () -> terminal.run("setkeeper status --context prod -n " + copy.namespace()).out(),
                it -> it.matches("(?s).*Warning:[^\\n]*(s3:PutObject|[Dd]enied).*"));
      }

      Map<String, String> personal = new HashMap<>(minio.readOnlyVariables("acme/shop"));
      personal.put("AWS_REGION", ofRole.get("AWS_REGION"));
      assertThat(loseAndRestore(shop, terminal, personal, "")).contains("use their cloud identity");
      assertThat(shop.secret("shop-backup", "AWS_ACCESS_KEY_ID")).isEmpty();
    }
  }

  @Test
  void aSetOnAzureCreatesItsContainerAndIsRestoredAfterItsNamespaceIsLost() throws IOException {
    try (AzuriteServer azurite = AzuriteServer.start();
        TestSet members = TestSet.in(target, "cloud-azure", "shop")) {
      ReferenceSet shop = ReferenceSet.of(members);
      Terminal terminal = Terminal.open(members, directory);
      Map<String, String> variables = azurite.variables("shop");

      var _ = create(terminal, azurite.front(), variables, "AZURE_.*|RESTIC_OPTIONS", "");
      addOrders(shop);

      assertThat(loseAndRestore(shop, terminal, variables, " --keep-storage-keys"))
          .contains("Backups are enabled");
    }
  }

  /**
   * Creates the set, and returns what {@code create} has printed.
   *
   * @param inSecret matches those of the variables that the owner adds to the Secret
   */
  private String create(
      Terminal terminal,
      HttpsFront front,
      Map<String, String> variables,
      String inSecret,
      String options)
      throws IOException {
    relays.addAll(
        target.node().orElseThrow().relay(front.proxyPort(), NODE, directory.resolve("proxy")));
    String said =
        terminal.type(
            "setkeeper create shop -n shop --context prod --sidecar-image %s --mongodb-image %s --cpu 50m --backup %s --backup-ca storage-ca%s"
                .formatted(
                    target.keeperImage(),
                    target.mongodImage(),
                    variables.get("RESTIC_REPOSITORY"),
                    options));
    String entries =
        variables.entrySet().stream()
            .filter(it -> it.getKey().matches(inSecret))
            .map(it -> "  %s: '%s'\n".formatted(it.getKey(), it.getValue()))
            .collect(Collectors.joining());
    edit(directory.resolve("shop/private/secrets.yaml"), "  RESTIC_REPOSITORY", entries + "$0");
    for (String file : List.of("statefulset.yaml", "restore-test.yaml")) {
      edit(
          directory.resolve("shop").resolve(file),
          "(?m)^( +)- name: \"?SETKEEPER_BACKUP_OF",
          "$1- {name: HTTPS_PROXY, value: 'http://%s:%d'}\n$0".formatted(NODE, front.proxyPort()));
    }
    terminal.type(
        "kubectl create secret generic storage-ca -n shop --from-file=ca.crt=" + front.ca());
    terminal.type(Printed.command(said, "kubectl create -f"));
    terminal.type(Printed.command(said, "kubectl apply -f shop"));
    terminal.type(Printed.command(said, "setkeeper status", "--wait"));
    String checked = terminal.type(Printed.command(said, "setkeeper check"));
    System.out.println(said + checked);
    assertThat(checked)
        .containsPattern("met +StorageClass")
        .containsPattern("met +Volume growth")
        .containsPattern("met +Certificate renewal");
    return said;
  }

  private static void edit(Path file, String pattern, String replacement) throws IOException {
    Files.writeString(file, Files.readString(file).replaceAll(pattern, replacement));
  }

  /** MinIO has no trust policies, so the trusted subjects become a condition of the permissions. */
  private String printedPolicy(Terminal terminal, String said) {
    terminal.type(
        AWS
            + said.lines()
                .dropWhile(it -> !it.startsWith("Let the pods use the bucket"))
                .skip(1)
                .takeWhile(it -> it.startsWith("  "))
                .collect(Collectors.joining("\n")));
    JsonNode trust = JsonMapper.shared().readTree(directory.resolve("create-role.json"));
    JsonNode policy = JsonMapper.shared().readTree(directory.resolve("put-role-policy.json"));
    JsonNode subjects =
        trust
            .findPath("StringEquals")
            .valueStream()
            .filter(JsonNode::isArray)
            .findFirst()
            .orElseThrow();
    for (JsonNode statement : policy.path("Statement")) {
      ObjectNode condition = statement.asObject().withObject("Condition");
      if (condition.path("StringLike") instanceof ObjectNode writers) {
        condition.putObject("StringLike").set("jwt:sub", writers.values().iterator().next());
      }
      condition.putObject("StringEquals").set("jwt:sub", subjects);
    }
    return policy.toString();
  }

  private static String awaitInStatus(Terminal terminal, String word) {
    String status =
        TestSet.patiently("a warning with '%s'".formatted(word))
            .pollInterval(Duration.ofSeconds(3))
            .until(
                () -> terminal.run(STATUS).out(),
                it ->
                    it.lines()
                        .anyMatch(line -> line.startsWith("Warning:") && line.contains(word)));
    System.out.println(status);
    return status;
  }

  /** Half of the orders are only in the oplog archive. */
  private static void addOrders(ReferenceSet shop) {
    for (int half = 0; half < 2; half++) {
      shop.database("shop")
          .getCollection("orders")
          .insertMany(IntStream.range(0, 1000).mapToObj(it -> new Document("total", it)).toList());
      shop.awaitArchive(Instant.now().plusSeconds(1));
    }
  }

  private static void hasTheOrders(ReferenceSet restored) {
    assertThat(restored.database("shop").getCollection("orders").countDocuments()).isEqualTo(2000);
  }

  private static String loseAndRestore(
      ReferenceSet shop, Terminal terminal, Map<String, String> variables, String options) {
    Map<String, String> exported = new HashMap<>(variables);
    exported.put("RESTIC_PASSWORD", shop.secret("shop-backup-password", "RESTIC_PASSWORD"));
    exported.put("NO_PROXY", "127.0.0.1");
    String repository = exported.remove("RESTIC_REPOSITORY");
    shop.members().deleteNamespace();

    String said =
        terminal
            .with(exported)
            .type(
                Installation.DISASTER
                    .command("setkeeper restore --from .*--into shop")
                    .replaceFirst("--from \\S+", "--from " + repository + options));
    System.out.println(said);

    hasTheOrders(shop);
    shop.awaitArchive(Instant.now());
    return said;
  }
}
