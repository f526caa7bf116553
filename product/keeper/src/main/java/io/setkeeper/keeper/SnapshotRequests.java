package io.setkeeper.keeper;

import io.setkeeper.core.backup.SnapshotRequest;
import io.setkeeper.keeper.http.EndpointResponse;
import io.setkeeper.keeper.http.Endpoints;
import io.setkeeper.kubernetes.snapshot.VolumeSnapshots;

/** The receiver of the requests by which this pod's backup process copies from a VolumeSnapshot. */
record SnapshotRequests(VolumeSnapshots snapshots) implements Endpoints.Receiver {
  @Override
  public EndpointResponse receive(String text) {
    return SnapshotRequest.parse(text)
        .map(request -> EndpointResponse.ok(snapshots.take(request).text()))
        .orElseGet(() -> EndpointResponse.refused("this is not a valid snapshot request"));
  }
}
