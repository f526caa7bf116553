package io.setkeeper.glusterfs.csi;

import io.grpc.stub.StreamObserver;
import io.setkeeper.glusterfs.grpc.GetPluginCapabilitiesRequest;
import io.setkeeper.glusterfs.grpc.GetPluginCapabilitiesResponse;
import io.setkeeper.glusterfs.grpc.GetPluginInfoRequest;
import io.setkeeper.glusterfs.grpc.GetPluginInfoResponse;
import io.setkeeper.glusterfs.grpc.IdentityGrpc;
import io.setkeeper.glusterfs.grpc.ProbeRequest;
import io.setkeeper.glusterfs.grpc.ProbeResponse;

/** CSI's Identity service: says which driver this is. */
final class IdentityService extends IdentityGrpc.IdentityImplBase {
  private final String version;

  IdentityService(String version) {
    this.version = version;
  }

  @Override
  public void getPluginInfo(
      GetPluginInfoRequest request, StreamObserver<GetPluginInfoResponse> answer) {
    Calls.answer(
        answer,
        () ->
            GetPluginInfoResponse.newBuilder()
                .setName(NodeDriver.NAME)
                .setVendorVersion(version)
                .build());
  }

  @Override
  public void getPluginCapabilities(
      GetPluginCapabilitiesRequest request, StreamObserver<GetPluginCapabilitiesResponse> answer) {
    Calls.answer(answer, GetPluginCapabilitiesResponse::getDefaultInstance);
  }

  @Override
  public void probe(ProbeRequest request, StreamObserver<ProbeResponse> answer) {
    Calls.answer(answer, ProbeResponse::getDefaultInstance);
  }
}
