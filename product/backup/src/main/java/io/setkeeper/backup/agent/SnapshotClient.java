package io.setkeeper.backup.agent;

import io.setkeeper.core.backup.SnapshotAnswer;
import io.setkeeper.core.backup.SnapshotRequest;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Optional;
import java.util.function.Function;

/**
 * The client of this pod's sidecar, which talks to Kubernetes about VolumeSnapshots.
 *
 * @param sidecar any address of the sidecar; empty if it does not listen
 */
record SnapshotClient(Optional<URI> sidecar) implements Function<SnapshotRequest, SnapshotAnswer> {

  @Override
  public SnapshotAnswer apply(SnapshotRequest request) {
    if (sidecar.isEmpty()) {
      return SnapshotAnswer.failed("the sidecar's HTTP port is disabled: SETKEEPER_HTTP_PORT is 0");
    }
    try {
      return read(new SidecarClient(sidecar.get()).post(SnapshotRequest.PATH, request.text()));
    } catch (IOException e) {
      return SnapshotAnswer.troubled("the sidecar does not answer: " + e.getMessage());
    }
  }

  private static SnapshotAnswer read(SidecarClient.Answer answer) {
    return switch (answer.status()) {
      case HttpURLConnection.HTTP_OK -> SnapshotAnswer.parse(answer.text());
      case HttpURLConnection.HTTP_NOT_FOUND ->
          SnapshotAnswer.failed("the sidecar is too old for snapshots: update its image");
      default -> SnapshotAnswer.failed("the sidecar returned HTTP status " + answer.status());
    };
  }
}
