package io.setkeeper.cli.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Rotations of the members' key and of the sidecars' password under a writer. */
@Needs(Need.MONGOD)
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LoginRotationIT {
  private static final String USER = "keeper";
  private static final String PASSWORD = "correct-horse";
  private static final String NEXT = "battery-staple";

  @TempDir private static Path folder = Path.of("");
  private static Command setkeeper = new Command(folder, folder);

  @BeforeAll
  static void aSetThatRequiresALogin() throws IOException {
    setkeeper =
        new Command(
            folder,
            folder.resolve("state"),
            Map.of("MONGODB_USERNAME", USER, "MONGODB_PASSWORD", PASSWORD));
    Path manifest = folder.resolve("with-login.yaml");
    try (InputStream text = LoginRotationIT.class.getResourceAsStream("with-login.yaml")) {
      Files.copy(Objects.requireNonNull(text), manifest);
    }
    setkeeper.up("-f", manifest.toString());
  }

  @AfterAll
  static void down() {
    setkeeper.run("down", "--volumes");
  }

  private static String uri(String user, String password) {
    return setkeeper.ok("uri").replace("mongodb://", "mongodb://%s:%s@".formatted(user, password));
  }

  private static Document admin(String uri, Document command) {
    try (MongoClient client = MongoClients.create(uri)) {
      return client.getDatabase("admin").runCommand(command);
    }
  }

  @Test
  @Order(1)
  void aRotationOfTheKeyThatWasKilledGoesOnAndNoWriteFails() throws Exception {
    try (StoryWriter writer = StoryWriter.start(uri(USER, PASSWORD), "key")) {
      KilledCommand.at("Replacing the pods", setkeeper.builder("rotate", "key-file"));

      assertThat(setkeeper.ok("rotate", "key-file"))
          .contains("has begun already", "with the new key");

      assertThat(writer.finish()).containsAll(writer.acknowledged());
      assertThat(writer.failures()).isEmpty();
    }
  }

  @Test
  @Order(2)
  void aRotationOfThePasswordThatWasKilledGoesOnAndNoWriteFails() throws Exception {
    Document user = new Document("createUser", "app").append("pwd", "theirs");
    admin(uri(USER, PASSWORD), user.append("roles", List.of("readWriteAnyDatabase")));
    Path next = Files.writeString(folder.resolve("password"), NEXT + "\n");
    ProcessBuilder rotate =
        setkeeper.builder("rotate", "password", "--password-stdin").redirectInput(next.toFile());
    try (StoryWriter writer = StoryWriter.start(uri("app", "theirs"), "password")) {
      KilledCommand.at("Replacing the pods", rotate);

      Command.Result result = Command.run(rotate);
      assertThat(result.code()).as(result.said()).isZero();
      assertThat(result.said())
          .contains("has begun already", "with the new password")
          .doesNotContain(NEXT);

      assertThat(writer.finish()).containsAll(writer.acknowledged());
      assertThat(writer.failures()).isEmpty();
    }
    assertThat(admin(uri(USER, NEXT), new Document("ping", 1))).containsEntry("ok", 1.0);
  }
}
