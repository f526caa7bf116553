package io.setkeeper.glusterfs.service;

import static io.setkeeper.glusterfs.service.RunningService.ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * The service's HTTP API with a program in place of {@code gluster}. Nothing is mounted here:
 * {@code VolumeServiceIT} does that.
 */
class VolumeApiTest {
  private static final String UNKNOWN = "ffffffffffffffffffffffffffffffff";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir private Path directory = Path.of("");
  @AutoClose private RunningService service;
  private FakeGluster gluster;
  private HeketiClient client;

  @BeforeEach
  void start() throws Exception {
    service = new RunningService(directory);
    gluster = service.gluster;
    client = service.client();
  }

  @Test
  void theProvisionerFindsTheAddressesOfTheMachines() {
    JsonNode volume = client.get("/volumes/" + ID);
    JsonNode cluster = client.get("/clusters/" + volume.path("cluster").asString());

    assertThat(volume.path("name").asString()).isEqualTo("mine");
    assertThat(volume.path("size").asInt()).isEqualTo(5);
    assertThat(cluster.path("nodes")).hasSize(2);
    assertThat(client.get("/nodes/id-1").path("hostnames").path("storage"))
        .hasToString("[\"192.0.2.1\"]");
    assertThat(client.get("/nodes/id-2").path("hostnames").path("storage"))
        .hasToString("[\"192.0.2.2\"]");
    assertThat(client.get("/volumes").path("volumes")).hasToString("[\"" + ID + "\"]");
  }

  @Test
  void aCreationThatFailsSaysWhyAndLeavesNothing() throws Exception {
    gluster.make("fail", "No space left on device");

    HttpResponse<String> end =
        client.end(client.start("POST", "/volumes", HeketiClient.request("", 1)));

    assertThat(end.statusCode()).isEqualTo(500);
    assertThat(end.body()).contains("No space left on device");
    assertThat(end.headers().firstValue("Content-Length")).isPresent();
    assertThat(gluster.volumes()).containsExactly("mine");
  }

  @Test
  void aDirectoryThatAnotherMachineLacksIsNamed() throws Exception {
    gluster.make("missing", "");

    assertThat(client.end(client.start("POST", "/volumes", HeketiClient.request("", 1))).body())
        .contains(gluster.bricks() + " does not exist on 192.0.2.2");
  }

  @Test
  void anUnknownVolumeOptionIsNamed() {
    String request =
        HeketiClient.request("", 1)
            .replace("\"gid\"", "\"glustervolumeoptions\":[\"no.such on\"],\"gid\"");

    assertThat(client.end(client.start("POST", "/volumes", request)).body()).contains("no.such");
  }

  @Test
  void aRequestThatIsRepeatedWhileItRunsIsOneCreation() throws Exception {
    gluster.make("hold", "");
    gluster.make("fail", "enough");
    String request = HeketiClient.request("new", 1);

    String first = client.start("POST", "/volumes", request);

    assertThat(client.start("POST", "/volumes", request)).isEqualTo(first);
    assertThat(client.send("POST", "/volumes", HeketiClient.request("new", 2)).statusCode())
        .isEqualTo(409);
    assertThat(client.send("GET", first, "").headers().firstValue("X-Pending")).contains("true");
    gluster.remove("hold");
    assertThat(client.end(first).body()).contains("enough");
  }

  @Test
  void aRequestForAVolumeThatExistsGetsIt() throws Exception {
    assertThat(client.create(HeketiClient.request("mine", 5)).path("id").asString()).isEqualTo(ID);

    gluster.add("foreign", "elsewhere", Map.of());
    for (String other :
        List.of(HeketiClient.request("mine", 6), HeketiClient.request("foreign", 5))) {
      assertThat(client.send("POST", "/volumes", other).statusCode()).isEqualTo(409);
    }
  }

  @Test
  void anExpansionAddsToTheSize() {
    assertThat(client.expand(ID, 3).path("size").asInt()).isEqualTo(8);
  }

  @Test
  void aDeletedVolumeIsNotFoundInTheWordsThatKubernetesKnows() throws Exception {
    Path file = Files.createDirectories(gluster.bricks().resolve("vol_" + ID)).resolve("a");
    Files.writeString(file, "data");

    client.delete(ID);

    assertThat(gluster.volumes()).isEmpty();
    assertThat(file.getParent()).doesNotExist();
    HttpResponse<String> again = client.send("DELETE", "/volumes/" + ID, "");
    assertThat(again.statusCode()).isEqualTo(404);
    assertThat(again.body().strip()).isEqualTo("Id not found");
  }

  @Test
  void anOperationOfAnEarlierRunIsJudgedByWhatGlusterHas() {
    assertThat(client.send("GET", "/queue/create-" + ID, "").statusCode()).isEqualTo(303);
    assertThat(client.send("GET", "/queue/delete-" + UNKNOWN, "").statusCode()).isEqualTo(204);
    assertThat(client.send("GET", "/queue/expand-" + ID + "-5", "").statusCode()).isEqualTo(303);

    for (String cut : List.of("create-" + UNKNOWN, "delete-" + ID, "expand-" + ID + "-6")) {
      HttpResponse<String> answer = client.send("GET", "/queue/" + cut, "");
      assertThat(answer.statusCode()).as(cut).isEqualTo(500);
      assertThat(answer.body()).contains("repeat the request");
    }
  }

  @Test
  void withoutGlusterdTheServiceStaysAndSaysSo() throws Exception {
    gluster.make("away", "");

    assertThat(client.send("GET", "/volumes", "").body()).contains("systemctl start glusterd");
    assertThat(client.send("DELETE", "/volumes/" + ID, "").statusCode()).isEqualTo(503);
    assertThat(client.send("GET", "/queue/create-" + ID, "").headers().firstValue("X-Pending"))
        .contains("true");

    gluster.remove("away");
    assertThat(client.get("/volumes").path("volumes")).hasSize(1);
  }

  @Test
  void aStartRemovesOnlyTheVolumesThatAnEarlierRunLeftUnfinished() throws Exception {
    gluster.add("vol_" + UNKNOWN, "vol_" + UNKNOWN, Map.of());
    gluster.add("foreign", "elsewhere", Map.of());

    service.restart(Optional.empty());

    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(gluster.volumes()).containsExactlyInAnyOrder("mine", "foreign"));
  }
}
