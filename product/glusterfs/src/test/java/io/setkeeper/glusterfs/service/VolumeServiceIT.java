package io.setkeeper.glusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.glusterfs.gluster.MountedVolume;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The service with a real pool of three machines. */
@Needs(Need.GLUSTERFS)
class VolumeServiceIT {
  private static final int MACHINES = 3;
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  @TempDir private static Path directory = Path.of("");
  private static GlusterPool pool;

  private VolumeService service;
  private HeketiClient client;

  @BeforeAll
  static void startPool() throws Exception {
    pool = GlusterPool.start(directory, MACHINES);
  }

  @AfterAll
  static void stopPool() throws IOException {
    if (pool != null) {
      pool.close();
    }
  }

  @BeforeEach
  void startService() throws Exception {
    service = VolumeService.start(settings(1));
    client = new HeketiClient(service.url());
  }

  @AfterEach
  void stopService() {
    for (JsonNode id : client.get("/volumes").path("volumes")) {
      client.delete(id.asString());
    }
    client.close();
    service.close();
  }

  private static ServiceSettings settings(int copies) throws IOException {
    return new ServiceSettings(
        new InetSocketAddress(GlusterPool.address(0), 0),
        GlusterPool.address(0),
        pool.bricks(),
        copies,
        Optional.empty(),
        Set.of(),
        "gluster",
        Optional.of(pool.socket(0)));
  }

  @Test
  void aVolumeIsCreatedWrittenExpandedAndDeletedWithItsFiles() throws Exception {
    JsonNode volume = client.create(HeketiClient.request("", 3));
    String id = volume.path("id").asString();
    String name = volume.path("name").asString();

    assertThat(name).isEqualTo("vol_" + id);
    assertThat(volume.path("size").asInt()).isEqualTo(3);
    assertThat(volume.path("bricks")).hasSize(1);
    try (MountedVolume mounted = mount(name)) {
      assertThat(Files.getAttribute(mounted.root(), "unix:gid")).isEqualTo(2000);
      assertThat((int) Files.getAttribute(mounted.root(), "unix:mode") & 07777).isEqualTo(02775);
      Files.writeString(Files.createDirectory(mounted.root().resolve("db")).resolve("a"), "data");
    }
    assertThat(client.expand(id, 2).path("size").asInt()).isEqualTo(5);

    client.delete(id);

    assertThat(client.send("GET", "/volumes/" + id, "").statusCode()).isEqualTo(404);
    assertThat(files(pool.bricks())).isEmpty();
  }

  @Test
  @Tag("long")
  void theHookLeavesNothingOfThreeCopies() throws Exception {
    for (int machine = 1; machine < MACHINES; machine++) {
      Path hook = pool.work(machine).resolve(DeleteHook.PLACE);
      Files.writeString(hook, DeleteHook.script());
      Files.setPosixFilePermissions(hook, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    service.close();
    service = VolumeService.start(settings(MACHINES));
    client.close();
    client = new HeketiClient(service.url());
    JsonNode volume = client.create(HeketiClient.request("", 1));
    try (MountedVolume mounted = mount(volume.path("name").asString())) {
      Files.writeString(mounted.root().resolve("a"), "data");
    }
    String brick = "vol_" + volume.path("id").asString();
    for (int machine = 0; machine < MACHINES; machine++) {
      assertThat(pool.bricks(machine).resolve(brick).resolve("a")).hasContent("data");
    }

    client.delete(volume.path("id").asString());

    for (int machine = 0; machine < MACHINES; machine++) {
      assertThat(pool.bricks(machine).resolve(brick)).doesNotExist();
    }
  }

  @Test
  @Tag("long")
  void aMemberWaitsForTheOnlyMachineThatHasNoneOfItsSet() throws Exception {
    String id = client.create(HeketiClient.request(member(0), 1)).path("id").asString();
    client.create(HeketiClient.request(member(1), 1));
    int free = machineWithoutVolume();
    pool.stopDaemon(free);
    await().untilAsserted(() -> assertThat(pool.gluster().peers()).anyMatch(p -> !p.connected()));

    HttpResponse<String> answer =
        client.end(client.start("POST", "/volumes", HeketiClient.request(member(2), 1)));
    HttpResponse<String> deletion = client.end(client.start("DELETE", "/volumes/" + id, ""));

    pool.startDaemon(free);
    pool.awaitConnected(MACHINES);
    assertThat(answer.statusCode()).isEqualTo(500);
    assertThat(answer.body()).contains(GlusterPool.host(free)).contains("start glusterd there");
    assertThat(deletion.statusCode()).isEqualTo(500);
    assertThat(deletion.body()).contains("start glusterd on " + GlusterPool.host(free));
    assertThat(
            client.create(HeketiClient.request(member(2), 1)).path("bricks").path(0).path("host"))
        .hasToString('"' + GlusterPool.host(free) + '"');
  }

  @Test
  @Tag("long")
  void aKilledServiceLeavesNoHalfMadeVolume() throws Exception {
    service.close();
    try (ServiceProcess killed = ServiceProcess.start(pool)) {
      try (HeketiClient other = new HeketiClient(killed.url())) {
        other.start("POST", "/volumes", HeketiClient.request("", 1));
      }
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(50))
          .until(() -> !pool.gluster().volumes().isEmpty());
    }
    assertThat(pool.gluster().volumes()).hasSize(1);

    service = VolumeService.start(settings(1));
    client.close();
    client = new HeketiClient(service.url());

    assertThat(client.get("/volumes").path("volumes")).isEmpty();
    await().atMost(TIMEOUT).until(() -> pool.gluster().volumes().isEmpty());
  }

  @Test
  @Tag("long")
  void aMountThatAKilledServiceLeftIsRemovedAndItsFilesStay() throws Exception {
    String name = client.create(HeketiClient.request("", 1)).path("name").asString();
    Path mounts = pool.bricks().resolve(".mounts");
    try (MountedVolume left = MountedVolume.mount(GlusterPool.host(0), name, mounts)) {
      Files.writeString(left.root().resolve("a"), "data");
      service.close();

      service = VolumeService.start(settings(1));
      client.close();
      client = new HeketiClient(service.url());

      await().atMost(TIMEOUT).until(() -> !Files.exists(left.root()));
    }
    try (MountedVolume again = mount(name)) {
      assertThat(again.root().resolve("a")).hasContent("data");
    }
  }

  private static int machineWithoutVolume() throws Exception {
    List<String> used =
        pool.gluster().volumes().stream().map(volume -> volume.bricks().getFirst().host()).toList();
    return IntStream.range(0, MACHINES)
        .filter(machine -> !used.contains(GlusterPool.host(machine)))
        .findFirst()
        .orElseThrow();
  }

  /** The name that Kubernetes gives a volume for the class's {@code volumenameprefix} fast. */
  private static String member(int ordinal) {
    return "fast_default_data-mongo-%d_0d8f0f2e-7a3f-4a52-9a3a-52f0a4c1d7e%d"
        .formatted(ordinal, ordinal);
  }

  private static MountedVolume mount(String volume) throws Exception {
    return MountedVolume.mount(GlusterPool.host(1), volume, directory.resolve("mounts"));
  }

  /** Every file that is not a directory. */
  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(file -> !Files.isDirectory(file)).toList();
    }
  }
}
