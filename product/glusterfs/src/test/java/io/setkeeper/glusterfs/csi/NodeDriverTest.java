package io.setkeeper.glusterfs.csi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.setkeeper.glusterfs.grpc.GetPluginCapabilitiesRequest;
import io.setkeeper.glusterfs.grpc.GetPluginInfoRequest;
import io.setkeeper.glusterfs.grpc.InfoRequest;
import io.setkeeper.glusterfs.grpc.NodeGetCapabilitiesRequest;
import io.setkeeper.glusterfs.grpc.NodeGetInfoRequest;
import io.setkeeper.glusterfs.grpc.NodeUnpublishVolumeRequest;
import io.setkeeper.glusterfs.grpc.PluginInfo;
import io.setkeeper.glusterfs.grpc.ProbeRequest;
import io.setkeeper.glusterfs.grpc.RegistrationStatus;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The driver, as a kubelet uses it. */
class NodeDriverTest {
  private static final String TARGET = "/pods/1/mount";

  @TempDir private Path directory;
  private FakeHost host;
  private NodeDriver driver;
  private DriverClient client;

  @BeforeEach
  void start() throws IOException {
    host = FakeHost.in(directory.resolve("process"));
    driver = start("node-1");
    client = new DriverClient(directory.resolve("plugins/glusterfs.setkeeper.io/csi.sock"));
  }

  private NodeDriver start(String name) throws IOException {
    Node node = new Node(host, host.process(), new MountProbe(Duration.ofMinutes(1)));
    return NodeDriver.start(name, directory, "1.2", node);
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    driver.close();
  }

  @Test
  void aMessageThatIsTooLargeIsRefused() {
    NodeUnpublishVolumeRequest request =
        NodeUnpublishVolumeRequest.newBuilder().setVolumeId("x".repeat(300_000)).build();

    assertThatThrownBy(() -> client.node().nodeUnpublishVolume(request))
        .hasMessageContaining("RESOURCE_EXHAUSTED");
  }

  @Test
  void connectionsBeyondTheLimitAreClosedUntilOthersHaveLeft() throws IOException {
    UnixDomainSocketAddress socket =
        UnixDomainSocketAddress.of(directory.resolve("plugins/glusterfs.setkeeper.io/csi.sock"));
    List<SocketChannel> connections = new ArrayList<>();
    for (int i = 0; i <= NodeDriver.MOST_CONNECTIONS; i++) {
      connections.add(SocketChannel.open(socket));
    }

    assertThat(connections.getLast().read(ByteBuffer.allocate(1))).isNegative();
    for (SocketChannel connection : connections) {
      connection.close();
    }
    await()
        .ignoreExceptions()
        .until(
            () -> client.node().nodeGetInfo(NodeGetInfoRequest.getDefaultInstance()).getNodeId(),
            "node-1"::equals);
  }

  @Test
  void aDriverThatCantRegisterLeavesNoSocket(@TempDir Path kubelet) throws IOException {
    Files.createFile(kubelet.resolve("plugins_registry"));
    Node node = new Node(host, host.process(), new MountProbe(Duration.ofMinutes(1)));

    assertThatThrownBy(() -> NodeDriver.start("node-1", kubelet, "1.2", node).close())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("plugins_registry");
    assertThat(kubelet.resolve("plugins/glusterfs.setkeeper.io")).isEmptyDirectory();
  }

  @Test
  void theKubeletFindsTheDriverInItsRegistry() {
    Path socket = directory.resolve("plugins_registry/glusterfs.setkeeper.io-reg.sock");
    try (DriverClient kubelet = new DriverClient(socket)) {
      PluginInfo info = kubelet.registration().getInfo(InfoRequest.getDefaultInstance());
      assertThat(info.getType()).isEqualTo("CSIPlugin");
      assertThat(info.getSupportedVersionsList()).containsExactly("1.0.0");
      assertThat(Path.of(info.getEndpoint())).exists();
      assertThat(
              kubelet
                  .registration()
                  .notifyRegistrationStatus(
                      RegistrationStatus.newBuilder().setPluginRegistered(true).build()))
          .isNotNull();
    }
  }

  @Test
  void theDriverSaysWhatItIsAndWhereItRuns() {
    assertThat(client.identity().getPluginInfo(GetPluginInfoRequest.getDefaultInstance()).getName())
        .isEqualTo("glusterfs.setkeeper.io");
    assertThat(client.node().nodeGetInfo(NodeGetInfoRequest.getDefaultInstance()).getNodeId())
        .isEqualTo("node-1");
  }

  @Test
  void theDriverAdvertisesNoCapabilityAndIsReady() {
    assertThat(
            client
                .identity()
                .getPluginCapabilities(GetPluginCapabilitiesRequest.getDefaultInstance())
                .getSerializedSize())
        .isZero();
    assertThat(
            client
                .node()
                .nodeGetCapabilities(NodeGetCapabilitiesRequest.getDefaultInstance())
                .getSerializedSize())
        .isZero();
    assertThat(client.identity().probe(ProbeRequest.getDefaultInstance()).getSerializedSize())
        .isZero();
  }

  @Test
  void aVolumeThatIsPublishedTwiceIsMountedOnce() {
    publish("data");
    publish("data");
    assertThat(host.commands()).hasSize(1);
    assertThat(host.process().resolve("root" + TARGET)).isDirectory();
  }

  @Test
  void aRestartedDriverKnowsItsMounts() throws IOException {
    publish("data");
    client.close();
    driver.close();
    driver = start("node-1");
    client = new DriverClient(directory.resolve("plugins/glusterfs.setkeeper.io/csi.sock"));
    publish("data");
    assertThat(host.commands()).hasSize(1);
  }

  @Test
  void anotherVolumeAtTheSamePathIsRefused() {
    publish("data");
    assertRefused(() -> publish("other"), Status.Code.ALREADY_EXISTS, "volume data already");
  }

  @Test
  void aMountOfAnotherFileSystemIsNotHidden() throws IOException {
    Files.writeString(
        host.process().resolve("mountinfo"), "45 1 8:2 / " + TARGET + " rw - xfs /dev/sdb rw\n");

    assertRefused(() -> publish("data"), Status.Code.ALREADY_EXISTS, "a mount of type xfs");
    assertThat(host.commands()).isEmpty();
  }

  @Test
  void aVolumeThatStaysMountedIsNotReportedAsUnpublished() {
    publish("data");
    host.failsWith(0, "");

    assertRefused(this::unpublish, Status.Code.UNAVAILABLE, "is still mounted after umount");
  }

  @Test
  void anUnpublishedVolumeLeavesNothing() {
    publish("data");
    unpublish();
    assertThat(host.process().resolve("root" + TARGET)).doesNotExist();
    unpublish();
    assertThat(host.commands()).hasSize(2);
  }

  @Test
  void filesBelowAMountAreNeverDeleted() throws IOException {
    publish("data");
    Path file = Files.writeString(host.process().resolve("root" + TARGET + "/file"), "precious");
    assertRefused(this::unpublish, Status.Code.UNAVAILABLE, "contains files that do not belong");
    assertThat(file).hasContent("precious");
  }

  @Test
  void aNodeWithoutGlustersClientSaysWhatToInstall() {
    host.failsWith(127, "");
    assertRefused(() -> publish("data"), Status.Code.UNAVAILABLE, "install GlusterFS's client");
  }

  @Test
  void theReasonOfAFailedMountReachesTheKubelet() {
    host.failsWith(1, "Mounting glusterfs failed");
    assertRefused(() -> publish("data"), Status.Code.UNAVAILABLE, "Mounting glusterfs failed");
    publish("data");
    assertThat(host.commands()).hasSize(2);
  }

  @Test
  void aMalformedRequestIsRefusedBeforeAnythingRuns() {
    assertRefused(() -> publish("a b"), Status.Code.INVALID_ARGUMENT, "'a b'");
    assertThat(host.commands()).isEmpty();
  }

  private void publish(String volume) {
    var _ = client.node().nodePublishVolume(Requests.publish("10.0.0.1", volume, TARGET));
  }

  private void unpublish() {
    var _ = client.node().nodeUnpublishVolume(Requests.unpublish(TARGET));
  }

  private static void assertRefused(ThrowingCallable call, Status.Code code, String reason) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            StatusRuntimeException.class, e -> assertThat(e.getStatus().getCode()).isEqualTo(code))
        .hasMessageContaining(reason);
  }
}
