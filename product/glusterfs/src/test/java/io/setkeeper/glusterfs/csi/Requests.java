package io.setkeeper.glusterfs.csi;

import io.setkeeper.glusterfs.grpc.NodePublishVolumeRequest;
import io.setkeeper.glusterfs.grpc.NodeUnpublishVolumeRequest;
import io.setkeeper.glusterfs.grpc.VolumeCapability;
import java.util.List;

/** The requests of a kubelet. */
final class Requests {
  private Requests() {}

  static NodePublishVolumeRequest publish(
      String servers, String volume, String target, String... options) {
    return NodePublishVolumeRequest.newBuilder()
        .setVolumeId("8f2c")
        .setTargetPath(target)
        .setVolumeCapability(
            VolumeCapability.newBuilder()
                .setMount(
                    VolumeCapability.MountVolume.newBuilder().addAllMountFlags(List.of(options))))
        .putVolumeContext(PublishRequest.SERVERS, servers)
        .putVolumeContext(PublishRequest.VOLUME, volume)
        .build();
  }

  static NodeUnpublishVolumeRequest unpublish(String target) {
    return NodeUnpublishVolumeRequest.newBuilder()
        .setVolumeId("8f2c")
        .setTargetPath(target)
        .build();
  }
}
