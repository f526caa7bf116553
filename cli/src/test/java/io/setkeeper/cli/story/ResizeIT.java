package io.setkeeper.cli.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.cluster.Kube;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.store.ResourceType;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Other volumes for a set under a writer. The command is killed in the middle, and goes on. */
@Needs(Need.MONGOD)
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ResizeIT {
  @TempDir private static Path folder = Path.of("");
  private static Command setkeeper = new Command(folder, folder);

  @BeforeAll
  static void aSetWhoseVolumesCanGrow() {
    setkeeper = new Command(folder, folder.resolve("state"));
    Path manifests = folder.resolve("manifests");
    Command.Result made =
        setkeeper.runAsIs(
            "modernize",
            "../examples/mongo",
            "--storage-class",
            "standard",
            "-o",
            manifests.toString());
    assertThat(made.code()).as(made.said()).isZero();
    setkeeper.up("-f", manifests.toString());
  }

  @AfterAll
  static void down() {
    setkeeper.run("down", "--volumes");
  }

  private static List<JsonNode> objects(ResourceType type) {
    try (Kube kube = Kube.open(Path.of(setkeeper.ok("kubeconfig")))) {
      return kube.list(type, "default");
    }
  }

  private static List<String> uids(ResourceType type) {
    return objects(type).stream().map(Json::uid).toList();
  }

  private static void assertThatAllHave(String size) {
    assertThat(objects(Kinds.PERSISTENT_VOLUME_CLAIM))
        .hasSize(3)
        .allMatch(claim -> Json.text(claim, "status", "capacity", "storage").equals(size));
    assertThat(objects(Kinds.STATEFUL_SET))
        .singleElement()
        .matches(
            set ->
                Fields.objects(set, "spec", "volumeClaimTemplates").stream()
                    .allMatch(
                        claim ->
                            Json.text(claim, "spec", "resources", "requests", "storage")
                                .equals(size)));
  }

  @Test
  @Order(1)
  void volumesGrowUnderTheirMembersAndNoPodIsReplaced() throws Exception {
    List<String> pods = uids(Kinds.POD);
    List<String> claims = uids(Kinds.PERSISTENT_VOLUME_CLAIM);
    String[] resize = {"resize", "--storage", "200Gi"};
    try (StoryWriter writer = StoryWriter.start(setkeeper.ok("uri"), "grown")) {
      KilledCommand.at("mongo-1", setkeeper.builder(resize));

      assertThat(setkeeper.ok(resize)).contains("storage: 200Gi");

      assertThat(writer.finish()).containsAll(writer.acknowledged());
      assertThat(writer.failures()).isEmpty();
    }
    assertThatAllHave("200Gi");
    assertThat(uids(Kinds.POD)).isEqualTo(pods);
    assertThat(uids(Kinds.PERSISTENT_VOLUME_CLAIM)).isEqualTo(claims);
    assertThat(setkeeper.ok(resize)).contains("There is nothing to do");
  }

  @Test
  @Order(2)
  void theMembersMoveOntoSmallerVolumesAndNoWriteIsLost() throws Exception {
    List<String> claims = uids(Kinds.PERSISTENT_VOLUME_CLAIM);
    String[] resize = {"resize", "--storage", "50Gi", "--new-volumes"};
    try (StoryWriter writer = StoryWriter.start(setkeeper.ok("uri"), "moved")) {
      KilledCommand.at("Replacing the volume of", setkeeper.builder(resize));

      assertThat(setkeeper.ok(resize)).contains("storage: 50Gi");

      assertThat(writer.finish()).containsAll(writer.acknowledged());
      assertThat(writer.failures()).isEmpty();
    }
    assertThatAllHave("50Gi");
    assertThat(uids(Kinds.PERSISTENT_VOLUME_CLAIM)).doesNotContainAnyElementsOf(claims);
    assertThat(setkeeper.status().path("members").valueStream())
        .allMatch(member -> member.path("votes").asInt() == 1);
  }
}
