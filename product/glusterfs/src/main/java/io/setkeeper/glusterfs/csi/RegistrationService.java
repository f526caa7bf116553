package io.setkeeper.glusterfs.csi;

import io.grpc.stub.StreamObserver;
import io.setkeeper.glusterfs.grpc.InfoRequest;
import io.setkeeper.glusterfs.grpc.PluginInfo;
import io.setkeeper.glusterfs.grpc.RegistrationGrpc;
import io.setkeeper.glusterfs.grpc.RegistrationStatus;
import io.setkeeper.glusterfs.grpc.RegistrationStatusResponse;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The kubelet's plugin registration: reports to the kubelet where the driver's socket is. */
final class RegistrationService extends RegistrationGrpc.RegistrationImplBase {
  private static final Logger LOG = LoggerFactory.getLogger(RegistrationService.class);

  private final Path socket;

  /**
   * @param socket the driver's socket, as the kubelet finds it
   */
  RegistrationService(Path socket) {
    this.socket = socket;
  }

  @Override
  public void getInfo(InfoRequest request, StreamObserver<PluginInfo> answer) {
    Calls.answer(
        answer,
        () ->
            PluginInfo.newBuilder()
                .setType("CSIPlugin")
                .setName(NodeDriver.NAME)
                .setEndpoint(socket.toString())
                .addSupportedVersions("1.0.0")
                .build());
  }

  @Override
  public void notifyRegistrationStatus(
      RegistrationStatus status, StreamObserver<RegistrationStatusResponse> answer) {
    if (status.getPluginRegistered()) {
      LOG.info("The kubelet has registered {}", NodeDriver.NAME);
    } else {
      LOG.error("The kubelet refuses {}: {}", NodeDriver.NAME, status.getError());
    }
    Calls.answer(answer, RegistrationStatusResponse::getDefaultInstance);
  }
}
