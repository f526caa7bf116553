package io.setkeeper.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.LocalRegistry;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The push of small images to a real registry. */
@Needs(Need.REGISTRY)
class PushIT {
  private static final JsonMapper JSON = new JsonMapper();

  @TempDir private Path directory;

  @Test
  void oneNameHasTheImagesOfBothArchitectures() throws Exception {
    try (LocalRegistry registry = LocalRegistry.start(directory, false)) {
      Push push = push(registry.host(), false, "amd64", "arm64");
      String built = pack(push.orders().getLast(), Program.BACKUP).digest();

      String usage = Usage.of(push.run());

      assertThat(images(registry, "keeper")).containsOnlyKeys("amd64", "arm64");
      assertThat(images(registry, "backup")).containsEntry("arm64", built);
      String sidecar = pinned(registry, "keeper");
      String backup = pinned(registry, "backup");
      assertThat(usage)
          .contains("--set keeper.image=" + sidecar, "--set backup.image=" + backup)
          .contains("--sidecar-image " + sidecar, "--backup-image " + backup)
          .doesNotContain("nodeSelector");
    }
  }

  @Test
  void aSecondMachineJoinsItsImagesAndAPlainPushReplacesThem() throws Exception {
    try (LocalRegistry registry = LocalRegistry.start(directory, false)) {
      assertThat(Usage.of(push(registry.host(), true, "amd64").run()))
          .contains("nodeSelector kubernetes.io/arch: amd64");
      Map<String, String> first = images(registry, "keeper");

      var _ = push(registry.host(), true, "arm64").run();
      assertThat(images(registry, "keeper")).containsAllEntriesOf(first).containsKey("arm64");

      var _ = push(registry.host(), false, "arm64").run();
      assertThat(images(registry, "keeper")).containsOnlyKeys("arm64");
    }
  }

  @Test
  void itLogsInWithDockersCredentials() throws Exception {
    try (LocalRegistry registry = LocalRegistry.start(directory, true)) {
      Push push = push(registry.host(), false, "amd64");
      assertThatThrownBy(push::check)
          .isInstanceOf(Unbuildable.class)
          .hasMessageContainingAll("without credentials", "docker login " + registry.host());

      logIn(registry, "builder:mistyped");
      assertThatThrownBy(push::check).hasMessageContaining("with your credentials");

      logIn(registry, LocalRegistry.CREDENTIALS);
      var _ = push.run();
      assertThat(images(registry, "keeper")).containsOnlyKeys("amd64");
    }
  }

  @Test
  void noTagMovesIfAnUploadFails() throws Exception {
    try (LocalRegistry registry = LocalRegistry.start(directory, false)) {
      Push push = push(registry.host(), false, "amd64");
      Files.writeString(push.orders().getFirst().tarball(Program.GLUSTERFS), "damaged".repeat(99));

      assertThatThrownBy(push::run).isInstanceOf(Unbuildable.class);
      assertThat(registry.get("db/keeper/manifests/1.2").statusCode()).isEqualTo(404);
    }
  }

  @Test
  void aRegistryThatDoesNotRunIsNamed() throws IOException {
    try (ClosedPort port = ClosedPort.reserve()) {
      assertThatThrownBy(push("127.0.0.1:" + port.number(), false, "amd64")::check)
          .isInstanceOf(Unbuildable.class)
          .hasMessageContainingAll(
              port.number() + "/db/keeper:1.2", "that the registry is running");
    }
  }

  private void logIn(LocalRegistry registry, String credentials) throws IOException {
    Files.writeString(
        directory.resolve("config.json"),
        "{\"auths\": {\"%s\": {\"auth\": \"%s\"}}}"
            .formatted(registry.host(), LocalRegistry.encoded(credentials)));
  }

  /** The digests under the tag, by the architecture that each image itself names. */
  private static Map<String, String> images(LocalRegistry registry, String program)
      throws Exception {
    String path = "db/" + program;
    Map<String, String> digests = new LinkedHashMap<>();
    for (JsonNode image : read(registry, path + "/manifests/1.2").path("manifests")) {
      String digest = image.path("digest").asString();
      byte[] manifest = registry.get(path + "/manifests/" + digest).body();
      String config = JSON.readTree(manifest).at("/config/digest").asString();
      String architecture =
          read(registry, path + "/blobs/" + config).at("/architecture").asString();
      assertThat(manifest).hasSize(image.path("size").asInt());
      assertThat(image.at("/platform/architecture").asString()).isEqualTo(architecture);
      digests.put(architecture, digest);
    }
    return digests;
  }

  private static String pinned(LocalRegistry registry, String program) throws Exception {
    return "%s/db/%s:1.2@%s"
        .formatted(
            registry.host(),
            program,
            registry
                .get("db/%s/manifests/1.2".formatted(program))
                .headers()
                .firstValue("Docker-Content-Digest")
                .orElseThrow());
  }

  private static JsonNode read(LocalRegistry registry, String path) throws Exception {
    return JSON.readTree(registry.get(path).body());
  }

  private Push push(String host, boolean join, String... architectures) throws IOException {
    ImageOptions common =
        ImageOptions.of(
            "work=" + directory.resolve("work"),
            "flags=/",
            "licence=/",
            "version=1.2",
            "time=2026-01-01T00:00:00Z",
            "prefix=" + host + "/db",
            "tag=1.2",
            "aot=no");
    List<ImageOptions> orders = new ArrayList<>();
    for (String architecture : architectures) {
      ImageOptions order = common.on(new ForeignMachine(directory, architecture, "a vendor", "25"));
      for (Program program : List.of(Program.KEEPER, Program.BACKUP, Program.GLUSTERFS)) {
        var _ = pack(order, program);
      }
      orders.add(order);
    }
    DockerLogin credentials = DockerLogin.of(Map.of("DOCKER_CONFIG", directory.toString()));
    return new Push(Registry.of(common.prefix(), false, credentials, _ -> {}), orders, join);
  }

  private static Packing.Packed pack(ImageOptions order, Program program) throws IOException {
    Path root = order.root(program);
    Directories.write(
        Layout.in(root, Layout.JAVA + "/lib/modules"), order.machine().architecture());
    return Packing.pack(order, new Root(program, root, List.of("a.jar"), Set.of()));
  }
}
