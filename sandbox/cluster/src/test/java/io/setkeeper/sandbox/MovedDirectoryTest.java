package io.setkeeper.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.Selector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** State directories that were moved, copied or restored elsewhere. */
class MovedDirectoryTest {
  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: db-0, namespace: default}
      spec:
        containers: [{name: db, image: db}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      """;
  private static final String PVC =
      """
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data, namespace: default}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      """;
  private static final String FILE = "volumes/default/data/file";

  @TempDir private Path directory = Path.of("");
  private Path first = Path.of("");
  private Path second = Path.of("");

  /** Leaves a closed sandbox whose only volume has a file. */
  @BeforeEach
  void fillAVolume() throws IOException {
    first = directory.resolve("first");
    second = directory.resolve("second");
    try (Sandbox sandbox = start(first)) {
      sandbox.store().create(Kinds.PERSISTENT_VOLUME_CLAIM, Yaml.parse(PVC));
      await().atMost(Duration.ofSeconds(30)).until(() -> volumes(sandbox.store()).size() == 1);
      Files.writeString(first.resolve(FILE), "kept");
    }
  }

  private static Sandbox start(Path state) {
    return Sandbox.start(new SandboxSettings(state, List.of(new ScriptImage("db", "sleep 600"))));
  }

  private static List<ObjectNode> volumes(ObjectStore store) {
    return store.list(Kinds.PERSISTENT_VOLUME, "", Selector.ALL).items();
  }

  private static String path(Sandbox sandbox) {
    return Json.text(volumes(sandbox.store()).getFirst(), "spec", "hostPath", "path");
  }

  private void copy() throws IOException {
    try (Stream<Path> all = Files.walk(first)) {
      for (Path path : all.toList()) {
        Files.copy(path, second.resolve(first.relativize(path)));
      }
    }
  }

  @Test
  void aMovedSandboxKeepsItsVolumes() throws IOException {
    Files.move(first, second);

    try (Sandbox sandbox = start(second)) {
      assertThat(Path.of(path(sandbox)).resolve("file"))
          .isEqualTo(second.resolve(FILE))
          .hasContent("kept");
    }
  }

  @Test
  void aCopyHasVolumesOfItsOwn() throws IOException {
    copy();

    try (Sandbox original = start(first);
        Sandbox copy = start(second)) {
      assertThat(path(original)).startsWith(first.toString());
      assertThat(path(copy)).startsWith(second.toString());
    }
  }

  @Test
  void aCopyOfARunningSandboxLeavesItsProcessesAlone() throws IOException {
    try (Sandbox original = start(first)) {
      original.store().create(Kinds.POD, Yaml.parse(POD));
      await().atMost(Duration.ofSeconds(30)).until(() -> pid(original) > 0);
      long pid = pid(original);
      copy();

      start(second).close();

      assertThat(ProcessHandle.of(pid)).get().matches(ProcessHandle::isAlive);
      assertThat(pid(original)).isEqualTo(pid);
    }
  }

  private static long pid(Sandbox sandbox) {
    ObjectNode pod = sandbox.store().find(Kinds.POD, "default", "db-0").orElseThrow();
    String id =
        Json.at(pod, "status", "containerStatuses").path(0).path("containerID").asString("");
    return id.isEmpty() ? 0 : Long.parseLong(id.substring("process://".length()));
  }

  @Test
  void aDirectoryThatAUserHasNamedStays() throws IOException {
    Path own = directory.resolve("volumes/mine/data");
    try (Sandbox sandbox = start(first)) {
      ObjectNode volume = volumes(sandbox.store()).getFirst();
      ObjectNode byHand = Json.object();
      byHand.put("apiVersion", "v1").put("kind", "PersistentVolume");
      Json.with(byHand, "metadata").put("name", "a-by-hand");
      byHand.set("spec", Json.at(volume, "spec").deepCopy());
      Json.with(byHand, "spec").remove("claimRef");
      Json.with(byHand, "spec", "hostPath").put("path", own.toString());
      sandbox.store().create(Kinds.PERSISTENT_VOLUME, byHand);
    }
    Files.move(first, second);

    try (Sandbox sandbox = start(second)) {
      assertThat(path(sandbox)).isEqualTo(own.toString());
    }
  }
}
