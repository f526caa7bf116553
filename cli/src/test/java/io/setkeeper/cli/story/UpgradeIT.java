package io.setkeeper.cli.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * An upgrade under a writer. One real mongod is enough: the set has the feature compatibility
 * version of the former release, as after an upgrade, and is upgraded from a series to one version
 * of it.
 */
@Needs(Need.MONGOD)
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpgradeIT {
  @TempDir private static Path folder = Path.of("");
  private static Command setkeeper = new Command(folder, folder);
  private static String version = "";

  @BeforeAll
  static void aSetWithTheFeaturesOfTheFormerRelease() throws IOException {
    setkeeper = new Command(folder, folder.resolve("state"));
    Path manifests = folder.resolve("manifests");
    Command.Result made =
        setkeeper.runAsIs("modernize", "../examples/mongo", "-o", manifests.toString());
    assertThat(made.code()).as(made.said()).isZero();
    setkeeper.up("-f", manifests.toString());
    version = admin(new Document("buildInfo", 1)).getString("version");
    Document lower = new Document("setFeatureCompatibilityVersion", former().toString());
    admin(release().isSince(7, 0) ? lower.append("confirm", true) : lower);
  }

  @AfterAll
  static void down() {
    setkeeper.run("down", "--volumes");
  }

  private static MongoVersion release() {
    return MongoVersion.parse(version).orElseThrow();
  }

  private static MongoVersion former() {
    return release().equals(new MongoVersion(5, 0))
        ? new MongoVersion(4, 4)
        : new MongoVersion(release().major() - 1, 0);
  }

  private static Document admin(Document command) {
    try (MongoClient client = MongoClients.create(setkeeper.ok("uri"))) {
      return client.getDatabase("admin").runCommand(command);
    }
  }

  private static String features() {
    return admin(new Document("getParameter", 1).append("featureCompatibilityVersion", 1))
        .get("featureCompatibilityVersion", Document.class)
        .getString("version");
  }

  @Test
  @Order(1)
  void anUpgradeThatWasKilledGoesOnAndNoWriteFails() throws Exception {
    String[] upgrade = {"upgrade", "--to", version, "--mongod", Command.MONGOD};
    try (StoryWriter writer = StoryWriter.start(setkeeper.ok("uri"), "upgrade")) {
      KilledCommand.at("Replacing the pods", setkeeper.builder(upgrade));

      assertThat(setkeeper.ok(upgrade)).contains("--back", "image: mongo:" + version);

      assertThat(features()).isEqualTo(former().toString());
      assertThat(writer.finish()).containsAll(writer.acknowledged());
      assertThat(writer.failures()).isEmpty();
    }
  }

  @Test
  @Order(2)
  void theMembersGoBackToTheFormerImage() throws Exception {
    try (StoryWriter writer = StoryWriter.start(setkeeper.ok("uri"), "back")) {
      assertThat(setkeeper.ok("upgrade", "--back")).containsPattern("All members run mongo\\b");

      assertThat(writer.finish()).containsAll(writer.acknowledged());
      assertThat(writer.failures()).isEmpty();
    }
  }

  @Test
  @Order(3)
  void theEndOfTheUpgradeSetsTheFeaturesOfTheRelease() {
    assertThat(setkeeper.ok("upgrade", "--finish")).contains("with all its features");

    assertThat(features()).isEqualTo(release().toString());
  }
}
