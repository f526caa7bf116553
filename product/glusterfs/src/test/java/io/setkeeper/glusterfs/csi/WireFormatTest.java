package io.setkeeper.glusterfs.csi;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.setkeeper.glusterfs.grpc.GetPluginInfoResponse;
import io.setkeeper.glusterfs.grpc.NodeGetInfoResponse;
import io.setkeeper.glusterfs.grpc.NodeGrpc;
import io.setkeeper.glusterfs.grpc.NodePublishVolumeRequest;
import io.setkeeper.glusterfs.grpc.NodeUnpublishVolumeRequest;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The messages as a kubelet sends and reads them. protoc encoded them with the whole csi.proto of
 * CSI 1.12, including fields that the driver does not know.
 */
class WireFormatTest {
  private static final String PUBLISH =
      "CgQ4ZjJjEgYKAWESAWIiPS92YXIvbGliL2t1YmVsZXQvcG9kcy8xL3ZvbHVtZXMva3ViZXJuZXRlcy5pb35jc2kvcHZj"
          + "LTEvbW91bnQqJRIfEgdub2F0aW1lEg9sb2ctbGV2ZWw9RVJST1IaAzk5ORoCCAEwAToGCgFrEgFzQhwKBnZvbHVt"
          + "ZRIScHZjX2RlZmF1bHRfZGF0YV8xQhwKB3NlcnZlcnMSETEwLjAuMC4xLDEwLjAuMC4y";
  private static final String PUBLISH_BLOCK = "CgQ4ZjJjIgQvbW50KgYKABoCCAE=";
  private static final String UNPUBLISH = "CgQ4ZjJjEgQvbW50";
  private static final String NODE_INFO = "CgZub2RlLTE=";
  private static final String PLUGIN_INFO = "ChZnbHVzdGVyZnMuc2V0a2VlcGVyLmlvEgMxLjI=";

  @Test
  void aKubeletsRequestToPublishIsRead() throws Exception {
    PublishRequest wanted =
        PublishRequest.of(NodePublishVolumeRequest.parseFrom(Base64.getDecoder().decode(PUBLISH)));
    assertThat(wanted)
        .isEqualTo(
            new PublishRequest(
                "pvc_default_data_1",
                List.of("10.0.0.1", "10.0.0.2"),
                "/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount",
                true,
                List.of("noatime", "log-level=ERROR")));
  }

  @Test
  void aBlockDeviceIsRecognized() throws InvalidProtocolBufferException {
    NodePublishVolumeRequest request =
        NodePublishVolumeRequest.parseFrom(Base64.getDecoder().decode(PUBLISH_BLOCK));
    assertThat(request.getVolumeCapability().hasBlock()).isTrue();
  }

  @Test
  void aKubeletsRequestToUnpublishIsRead() throws InvalidProtocolBufferException {
    NodeUnpublishVolumeRequest request =
        NodeUnpublishVolumeRequest.parseFrom(Base64.getDecoder().decode(UNPUBLISH));
    assertThat(request.getVolumeId()).isEqualTo("8f2c");
    assertThat(request.getTargetPath()).isEqualTo("/mnt");
  }

  @Test
  void answersAreWrittenAsAKubeletReadsThem() {
    assertThat(NodeGetInfoResponse.newBuilder().setNodeId("node-1").build().toByteArray())
        .isEqualTo(Base64.getDecoder().decode(NODE_INFO));
    assertThat(
            GetPluginInfoResponse.newBuilder()
                .setName("glusterfs.setkeeper.io")
                .setVendorVersion("1.2")
                .build()
                .toByteArray())
        .isEqualTo(Base64.getDecoder().decode(PLUGIN_INFO));
  }

  @Test
  void theCallsHaveCsisNames() {
    assertThat(NodeGrpc.getNodePublishVolumeMethod().getFullMethodName())
        .isEqualTo("csi.v1.Node/NodePublishVolume");
  }
}
