package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.CounterMain;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Shell;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** {@code tls on} and {@code auth on} for a sharded cluster that an application writes to. */
@Needs(Need.MONGOD)
@Tag("long")
class ShardedSecurityIT {
  private static final String SECURITY_OPTIONS = "--(keyFile|tls.*)|requireTLS|/etc/mongod/.*";
  private static final String SECURITY_ITEMS =
      "key|keeper-key|tls|MONGODB_(USERNAME|PASSWORD)|SETKEEPER_KEY_FILE|MONGO_(SSL|TLS)_.*";

  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  private final String manifests = set.directory().resolve("shop").toString();
  private final Cli setkeeper =
      new Cli(set.cli().program(), set.cli().place(), Duration.ofMinutes(20));

  @Test
  void eachWriteCountsOnceWhileTlsAndAuthenticationAreEnabled() throws IOException {
    upWithoutSecurity();
    String anonymous = step("uri").lines().toList().getLast().replaceFirst("/[^/]*$", "/");
    String credentials = connectionSecret("username") + ":" + connectionSecret("password");
    String uri =
        anonymous.replace("//", "//" + credentials + "@") + "?authSource=story&appName=shop";
    try (Writer writer =
        Writer.start(
            new ProcessBuilder(
                Writer.command(
                    CounterMain.class, List.of(), uri, "counters", Duration.ofMillis(100))))) {
      enableTls();
      enableAuthentication(anonymous + "?appName=legacy");
      writer.awaitMore(20);
      Writer.Result result = writer.finish();
      System.out.println(result);
      assertThat(result.failed()).isEmpty();
    }
    assertThat(connectionSecret("uri")).contains("shop-router-1", "tls=true");
    assertThat(step("status", "--wait")).doesNotContain("authentication is", "TLS is");
    assertThat(Path.of(manifests, "shop-router.yaml"))
        .content()
        .contains("requireTLS", "--keyFile")
        .doesNotContain("--transitionToAuth");

    step("rotate", "certificates");
    assertThat(step("rotate", "key-file", "--dry-run"))
        .contains("shop-router")
        .doesNotContain("First:");
    setkeeper.bare().ok("check", manifests);
  }

  private void enableTls() {
    String[] command = {"tls", "on", "--require", "-f", manifests};
    setkeeper.killAt("shop-shard-0: Replacing", command);
    assertThat(step(command).lines().filter(it -> it.contains(": Replacing")))
        .map(it -> it.replaceFirst("shop-(.*?): .* (\\w+)TLS.*", "$1 $2"))
        .containsExactly(
            "router allow",
            "config prefer",
            "shard-0 prefer",
            "router prefer",
            "config require",
            "shard-0 require",
            "router require");
  }

  private void enableAuthentication(String legacyUri) {
    String next;
    try (MongoClient legacy = MongoClients.create(legacyUri)) {
      setkeeper.killAt("shop-config: Created the sidecars' user", "auth", "on", "-f", manifests);
      next = step("auth", "on", "-f", manifests);
      insert(legacy);
      Run refused = setkeeper.run("auth", "on", "--require");
      assertThat(refused.exitCode()).as(refused.all()).isEqualTo(2);
      assertThat(refused.all()).contains("shop-router: ", "(legacy)").doesNotContain("Replacing");
    }
    assertThat(Shell.of(setkeeper).follow(next, "setkeeper auth on", "--require"))
        .contains("shop-router: Replacing all pods together");
    try (MongoClient legacy = MongoClients.create(legacyUri)) {
      assertThatThrownBy(() -> insert(legacy)).hasMessageContaining("requires authentication");
    }
  }

  private static void insert(MongoClient client) {
    client.getDatabase("story").getCollection("legacy").insertOne(new Document());
  }

  /**
   * Starts what {@code create} writes, without authentication and TLS. Routers serve writes while
   * the only config server restarts, but the shard needs three members.
   */
  private void upWithoutSecurity() throws IOException {
    setkeeper
        .bare()
        .ok("create", "shop", "--shards=1", "--replicas=1", "--database=story", "-o", manifests);
    for (String name : List.of("shop-config", "shop-shard-0", "shop-router", "private/secrets")) {
      Path file = Path.of(manifests, name + ".yaml");
      StringBuilder text = new StringBuilder();
      for (String document : Files.readString(file).split("(?m)^---$", -1)) {
        JsonNode object = YAMLMapper.shared().readTree(document);
        if (object.isObject() && !Json.name(object).matches("shop-(auth|ca|tls)")) {
          removeSecurity(object.at("/spec/template/spec"));
          if (name.equals("shop-shard-0") && Json.has(object, "spec", "replicas")) {
            object.withObject("/spec").put("replicas", 3);
          }
          text.append("---\n").append(Yaml.block(object)).append('\n');
        }
      }
      Files.writeString(file, text);
    }
    step("up", "--detach", "--timeout=600", "--mongod=" + Cli.MONGOD, "-f", manifests);
  }

  private static void removeSecurity(JsonNode node) {
    node.forEach(ShardedSecurityIT::removeSecurity);
    if (node instanceof ArrayNode list) {
      list.removeIf(it ->
          it.isString()
              ? it.asString().matches(SECURITY_OPTIONS)
              : Json.text(it, "name").matches(SECURITY_ITEMS));
    } else if (node instanceof ObjectNode object) {
      object.removeIf(it -> it.isArray() && it.isEmpty());
    }
  }

  private String connectionSecret(String key) {
    return TestSet.patiently("the connection Secret")
        .until(() -> set.secret("shop-app-connection", key), value -> !value.isEmpty());
  }

  /** Runs a command that must succeed, and keeps its output in the test's report. */
  private String step(String... words) {
    String output = setkeeper.ok(words);
    System.out.println(output);
    return output;
  }
}
