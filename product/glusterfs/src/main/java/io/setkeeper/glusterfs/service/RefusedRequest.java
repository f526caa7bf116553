package io.setkeeper.glusterfs.service;

import io.setkeeper.glusterfs.volume.VolumeRequest;
import java.net.HttpURLConnection;

/** A request that the service does not fulfil. The message says why. */
final class RefusedRequest extends Exception {
  private static final long serialVersionUID = 1L;

  /**
   * The text for a volume that does not exist. Kubernetes compares it: a deletion that gets this
   * answer counts as done.
   */
  static final String ID_NOT_FOUND = "Id not found";

  private final int status;

  RefusedRequest(int status, String reason) {
    super(reason);
    this.status = status;
  }

  static RefusedRequest badRequest(String reason) {
    return new RefusedRequest(HttpURLConnection.HTTP_BAD_REQUEST, reason);
  }

  static RefusedRequest idNotFound() {
    return new RefusedRequest(HttpURLConnection.HTTP_NOT_FOUND, ID_NOT_FOUND);
  }

  /** The refusal of a name that another volume has. */
  static RefusedRequest conflict(VolumeRequest request, int size, int gid) {
    return new RefusedRequest(
        HttpURLConnection.HTTP_CONFLICT,
        "The volume %s exists with %d GiB and gid %d, and not with %d GiB and gid %d"
            .formatted(request.name().orElse(""), size, gid, request.size(), request.gid()));
  }

  int status() {
    return status;
  }

  String reason() {
    return String.valueOf(getMessage());
  }
}
