package io.setkeeper.operations.storage.resize;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.remote.cluster.ApiException;

/** The refusal of storage by a ResourceQuota or a LimitRange of the namespace. */
final class Quotas {
  private Quotas() {}

  /** The reason for the user; the error itself if the API server refuses for another reason. */
  static RuntimeException refusal(ApiException e) {
    String why = String.valueOf(e.getMessage());
    if (why.contains("exceeded quota")) {
      return new BlockedException(VolumeReason.QUOTA_EXCEEDED.with(why));
    }
    return why.contains("usage per PersistentVolumeClaim")
        ? new BlockedException(VolumeReason.LIMIT_EXCEEDED.with(why))
        : e;
  }
}
