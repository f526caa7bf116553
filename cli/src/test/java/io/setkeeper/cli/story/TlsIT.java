package io.setkeeper.cli.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import io.setkeeper.cli.cluster.Kube;
import io.setkeeper.cli.cluster.Ref;
import io.setkeeper.cli.tls.TlsSecret;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** TLS for a set that runs without it, under writers that connect as pods do. */
@Needs(Need.MONGOD)
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TlsIT {
  private static final String MEMBERS = "*.mongo.default.svc.cluster.local";
  private static final TestAuthority AUTHORITY = new TestAuthority();

  @TempDir private static Path folder = Path.of("");
  private static Command setkeeper = new Command(folder, folder);

  @BeforeAll
  static void aSetWithoutTls() {
    setkeeper = new Command(folder, folder.resolve("state"));
    Path manifests = folder.resolve("manifests");
    Command.Result made =
        setkeeper.runAsIs("modernize", "../examples/mongo", "-o", manifests.toString());
    assertThat(made.code()).as(made.said()).isZero();
    setkeeper.up("-f", manifests.toString());
  }

  @AfterAll
  static void down() {
    setkeeper.run("down", "--volumes");
  }

  private static void write(String name, Map<String, String> data) {
    ObjectNode secret = Json.object();
    secret.putObject("metadata").put("name", name);
    data.forEach((key, value) -> secret.withObject("/stringData").put(key, value));
    Ref ref = Ref.to(Kinds.SECRET, "default", name);
    try (Kube kube = Kube.open(setkeeper.state().resolve("kubeconfig"))) {
      if (kube.find(ref).isEmpty()) {
        kube.create(ref, secret.put("apiVersion", "v1").put("kind", "Secret"));
      } else {
        kube.patch(ref, secret);
      }
    }
  }

  /** A client inside the sandbox. It finds the members by their own names. */
  private static MongoClientSettings.Builder inside() {
    return MongoClientSettings.builder()
        .applyConnectionString(new ConnectionString(setkeeper.ok("uri", "--internal")))
        .inetAddressResolver(TlsIT::addresses);
  }

  private static List<InetAddress> addresses(String host) throws UnknownHostException {
    for (String line : hosts()) {
      List<String> words = List.of(line.split(" ", -1));
      if (words.subList(1, words.size()).contains(host)) {
        byte[] address = InetAddress.getByName(words.getFirst()).getAddress();
        return List.of(InetAddress.getByAddress(host, address));
      }
    }
    throw new UnknownHostException(host);
  }

  private static List<String> hosts() {
    try {
      return Files.readAllLines(setkeeper.state().resolve("hosts"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static MongoClientSettings.Builder insideWithTls() {
    return inside().applyToSslSettings(ssl -> ssl.enabled(true).context(AUTHORITY.client()));
  }

  /** Runs the command until it says this, and kills it. */
  private static void killAt(String words, String... command) throws IOException {
    Process process = setkeeper.builder(command).start();
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      assertThat(lines.lines().anyMatch(line -> line.contains(words))).as(words).isTrue();
    } finally {
      process.destroyForcibly();
    }
  }

  private static void hasEveryWrite(StoryWriter writer) throws InterruptedException {
    assertThat(writer.finish()).containsAll(writer.acknowledged());
    assertThat(writer.failures()).isEmpty();
  }

  @Test
  @Order(1)
  void aCertificateForAnotherNameIsRefusedBeforeAnythingChanges() {
    write("other", AUTHORITY.secret("db.example.com"));

    Command.Result result = setkeeper.run("tls", "on", "--secret", "other");

    assertThat(result.code()).as(result.said()).isEqualTo(2);
    assertThat(result.said()).contains("lacks the name " + MEMBERS);
    assertThat(setkeeper.ok("tls", "off")).contains("--tlsMode disabled").doesNotContain("Replac");
  }

  /** As happens to a file that went through a variable, its line feeds are lost. */
  @Test
  @Order(2)
  void aFileThatMongodRefusesStopsAtTheFirstPodAndTheSetGoesOn() throws Exception {
    Map<String, String> good = AUTHORITY.secret(MEMBERS);
    String joined = good.getOrDefault(TlsSecret.CERTIFICATE, "").replaceAll("\\R", " ");
    Map<String, String> bad = new HashMap<>(good);
    bad.put(TlsSecret.CERTIFICATE, joined);
    write("mongo-tls", bad);
    try (StoryWriter plain = StoryWriter.start(inside(), "stopped")) {
      Command.Result result = setkeeper.run("tls", "on", "--secret", "mongo-tls");

      assertThat(result.code()).as(result.said()).isEqualTo(1);
      assertThat(result.said()).contains("The change has stopped", "mongo-2", "setkeeper tls off");
      plain.awaitMore(20);
      write("mongo-tls", good);
      killAt("Replacing the pods", "tls", "on", "--secret", "mongo-tls");
      assertThat(setkeeper.ok("tls", "on", "--secret", "mongo-tls"))
          .contains("--tlsMode preferTLS", "--require");
      hasEveryWrite(plain);
    }
  }

  @Test
  @Order(3)
  void clientsWithoutTlsAreShutOutOnlyWhenNoneIsLeft() throws Exception {
    try (StoryWriter withTls = StoryWriter.start(insideWithTls(), "tls");
        StoryWriter proxied = StoryWriter.start(setkeeper.ok("uri"), "proxied")) {
      try (StoryWriter plain = StoryWriter.start(inside().applicationName("shop"), "plain")) {
        Command.Result result = setkeeper.run("tls", "on", "--require");

        assertThat(result.code()).as(result.said()).isEqualTo(2);
        assertThat(result.said()).contains("connected without TLS", "(shop)");
        hasEveryWrite(plain);
      }

      assertThat(setkeeper.ok("tls", "on", "--require")).contains("--tlsMode requireTLS");

      hasEveryWrite(withTls);
      hasEveryWrite(proxied);
      assertThat(setkeeper.awaitHealthy(_ -> true).path("members")).hasSize(3);
    }
  }

  @Test
  @Order(4)
  void theWayBackEndsWhereItBegan() throws Exception {
    try (StoryWriter proxied = StoryWriter.start(setkeeper.ok("uri"), "back")) {
      assertThat(setkeeper.ok("tls", "off")).contains("--tlsMode disabled");

      hasEveryWrite(proxied);
    }
    try (StoryWriter plain = StoryWriter.start(inside(), "again")) {
      hasEveryWrite(plain);
    }
  }
}
