package io.setkeeper.glusterfs.csi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.glusterfs.grpc.NodePublishVolumeRequest;
import io.setkeeper.glusterfs.grpc.VolumeCapability;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PublishRequestTest {
  private static final String TARGET = "/var/lib/kubelet/pods/1/mount";

  @Test
  void theMountCommandNamesAllServersAndOptions() throws InvalidRequest {
    assertThat(
            PublishRequest.of(
                    Requests.publish("10.0.0.1,10.0.0.2", "data", TARGET, "noatime", "acl,worm"))
                .mountCommand())
        .containsExactly(
            "mount.glusterfs", "10.0.0.1,10.0.0.2:/data", TARGET + "/.", "-o", "noatime,acl,worm");
  }

  @Test
  void aReadOnlyVolumeIsMountedReadOnly() throws InvalidRequest {
    NodePublishVolumeRequest request =
        Requests.publish("10.0.0.1", "data", TARGET).toBuilder().setReadonly(true).build();
    assertThat(PublishRequest.of(request).mountCommand()).endsWith("-o", "ro");
  }

  @Test
  void theMountOptionRoMakesAVolumeReadOnly() throws InvalidRequest {
    assertThat(PublishRequest.of(Requests.publish("10.0.0.1", "data", TARGET, "ro")).readOnly())
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-o", "a b", "a/b", "a;reboot", "$(id)", "a*"})
  void aVolumeNameThatGlusterOrAShellWouldMisreadIsRefused(String volume) {
    assertThatThrownBy(() -> PublishRequest.of(Requests.publish("10.0.0.1", volume, TARGET)))
        .isInstanceOf(InvalidRequest.class)
        .hasMessageContaining("volumeAttributes.volume")
        .hasMessageContaining("'" + volume + "'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "10.0.0.1,", "--help", "a b", "/etc/passwd"})
  void aServerThatIsNoMachineIsRefused(String servers) {
    assertThatThrownBy(() -> PublishRequest.of(Requests.publish(servers, "data", TARGET)))
        .isInstanceOf(InvalidRequest.class)
        .hasMessageContaining("volumeAttributes.servers");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "acl --volfile=/tmp/x", "log-file=`id`", "*", "-V"})
  void anOptionWithCharactersOfAShellIsRefused(String option) {
    assertThatThrownBy(
            () -> PublishRequest.of(Requests.publish("10.0.0.1", "data", TARGET, option)))
        .isInstanceOf(InvalidRequest.class)
        .hasMessageContaining("mountOptions");
  }

  @Test
  void anOptionThatWouldExposeTheNodesDiskIsRefused() {
    assertThatThrownBy(
            () -> PublishRequest.of(Requests.publish("10.0.0.1", "data", TARGET, "auto_unmount")))
        .isInstanceOf(InvalidRequest.class)
        .hasMessageContaining("remove it from mountOptions");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/", "mnt", "/a/../etc", "/a//b", "/a b", "/a/", "/a/$HOME"})
  void aTargetThatIsNoPlainPathIsRefused(String target) {
    assertThatThrownBy(() -> PublishRequest.target(target))
        .isInstanceOf(InvalidRequest.class)
        .hasMessageContaining("'" + target + "'");
  }

  @Test
  void aBlockDeviceIsRefusedWithTheRemedy() {
    NodePublishVolumeRequest request =
        Requests.publish("10.0.0.1", "data", TARGET).toBuilder()
            .setVolumeCapability(
                VolumeCapability.newBuilder()
                    .setBlock(VolumeCapability.BlockVolume.getDefaultInstance()))
            .build();
    assertThatThrownBy(() -> PublishRequest.of(request))
        .isInstanceOf(InvalidRequest.class)
        .hasMessageContaining("volumeMode");
  }
}
