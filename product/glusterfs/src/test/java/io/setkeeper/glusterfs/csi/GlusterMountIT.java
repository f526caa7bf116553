package io.setkeeper.glusterfs.csi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.glusterfs.grpc.NodePublishVolumeRequest;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The driver with a real GlusterFS, on a host of the test's own. */
@Needs({Need.GLUSTERFS, Need.MOUNT_NAMESPACE})
class GlusterMountIT {
  @TempDir private static Path directory;

  private static @Nullable OwnGluster gluster;
  private OwnHost host;
  private String target;

  @BeforeAll
  static void startGluster() throws IOException {
    OwnGluster started = OwnGluster.start(directory);
    gluster = started;
    started.hasVolume("data");
  }

  @AfterAll
  static void stopGluster() throws IOException {
    if (gluster != null) {
      gluster.close();
    }
  }

  @BeforeEach
  void start() throws IOException {
    host = OwnHost.start("");
    target = Files.createTempDirectory(directory, "pod") + "/mount";
  }

  @AfterEach
  void stop() throws IOException {
    host.close();
  }

  @Test
  void aMountOutlivesTheDriverAndTheNextDriverUnmountsIt() throws IOException {
    withDriver(client -> {
      var _ = client.node().nodePublishVolume(request());
      Files.writeString(host.file(target + "/file"), "written through the first driver");
    });
    assertThat(host.file(target + "/file")).hasContent("written through the first driver");
    List<ProcessHandle> clients = host.others();
    assertThat(clients).hasSize(1);
    withDriver(client -> {
      var _ = client.node().nodePublishVolume(request());
      assertThat(host.others()).isEqualTo(clients);
      var _ = client.node().nodeUnpublishVolume(Requests.unpublish(target));
    });
    assertThat(host.file(target)).doesNotExist();
    await().atMost(Duration.ofMinutes(5)).until(() -> host.others().isEmpty());
  }

  @Test
  void aVolumeWhoseClientHasDiedIsMountedAgain() throws IOException {
    withDriver(client -> {
      var _ = client.node().nodePublishVolume(request());
      Files.writeString(host.file(target + "/file"), "precious");
      host.others().forEach(ProcessHandle::destroyForcibly);
      await().atMost(Duration.ofMinutes(5)).until(() -> host.others().isEmpty());

      var _ = client.node().nodePublishVolume(request());
      assertThat(host.file(target + "/file")).hasContent("precious");

      var _ = client.node().nodeUnpublishVolume(Requests.unpublish(target));
      assertThat(Files.readString(host.directory().resolve("mountinfo"))).doesNotContain(target);
      assertThat(host.file(target)).doesNotExist();
    });
  }

  @Test
  void aReadOnlyVolumeCannotBeWritten() throws IOException {
    withDriver(client -> {
      var _ = client.node().nodePublishVolume(request().toBuilder().setReadonly(true).build());
      assertThat(Files.isWritable(host.file(target))).isFalse();
      var _ = client.node().nodeUnpublishVolume(Requests.unpublish(target));
    });
  }

  private NodePublishVolumeRequest request() {
    return Requests.publish(
        OwnGluster.ADDRESS, "data", target, "log-file=" + directory.resolve("mount.log"));
  }

  private void withDriver(Work work) throws IOException {
    Path kubelet = directory.resolve("kubelet");
    Node node = new Node(host.commands(), host.directory(), new MountProbe(Duration.ofMinutes(1)));
    try (NodeDriver _ = NodeDriver.start("node-1", kubelet, "1.2", node);
        DriverClient client =
            new DriverClient(kubelet.resolve("plugins/glusterfs.setkeeper.io/csi.sock"))) {
      work.with(client);
    }
  }

  @FunctionalInterface
  private interface Work {
    void with(DriverClient client) throws IOException;
  }
}
