package io.setkeeper.cli.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Rotations of the members' certificate and CA under a writer. */
@Needs(Need.MONGOD)
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CertificateRotationIT {
  private static final String NAMES = "*.mongo.default.svc.cluster.local";
  private static final List<String> PODS = List.of("mongo-0", "mongo-1", "mongo-2");

  @TempDir private static Path folder = Path.of("");
  private static Command setkeeper = new Command(folder, folder);
  private static Authority former = new Authority(folder);

  @BeforeAll
  static void aSetWithTls() throws IOException {
    setkeeper = new Command(folder, folder.resolve("state"));
    former = Authority.in(folder, "former");
    Path manifest = folder.resolve("with-tls.yaml");
    try (InputStream text = CertificateRotationIT.class.getResourceAsStream("with-tls.yaml")) {
      Files.copy(Objects.requireNonNull(text), manifest);
    }
    setkeeper.up("-f", manifest.toString(), "-f", secret().toString());
  }

  private static Path secret() throws IOException {
    ObjectNode secret = JsonMapper.shared().createObjectNode();
    secret.put("apiVersion", "v1").put("kind", "Secret").putObject("metadata").put("name", "tls");
    secret
        .putObject("stringData")
        .put("ca.pem", former.pem())
        .put("tls.pem", former.issue(NAMES, 30));
    return Files.writeString(folder.resolve("secret.json"), secret.toString());
  }

  @AfterAll
  static void down() {
    setkeeper.run("down", "--volumes");
  }

  private static Path file(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content);
  }

  private static List<Long> mongods() {
    JsonNode status = setkeeper.status();
    return PODS.stream().map(pod -> Command.pid(status, pod, "mongo")).toList();
  }

  @Test
  @Order(1)
  void aRenewedCertificateIsLoadedWithoutARestart() throws Exception {
    Path renewed = file("renewed.pem", former.issue(NAMES, 60));
    List<Long> before = mongods();

    assertThat(setkeeper.ok("rotate", "certificates", "--certificate", renewed.toString()))
        .contains("show the new certificate");

    assertThat(mongods()).isEqualTo(before);
  }

  @Test
  @Order(2)
  void aChangeOfTheCaThatWasKilledGoesOnAndNoWriteFails() throws Exception {
    Authority next = Authority.in(folder, "next");
    String[] rotate = {
      "rotate",
      "certificates",
      "--certificate",
      file("next.pem", next.issue(NAMES, 60)).toString(),
      "--ca",
      file("next-ca.pem", next.pem()).toString()
    };
    try (StoryWriter writer = StoryWriter.start(setkeeper.ok("uri"), "ca")) {
      KilledCommand.at("Replacing the pods", setkeeper.builder(rotate));

      assertThat(setkeeper.ok(rotate))
          .contains("Removed the former CA", "show the new certificate");

      assertThat(writer.finish()).containsAll(writer.acknowledged());
      assertThat(writer.failures()).isEmpty();
    }
  }
}
