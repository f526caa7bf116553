package io.setkeeper.glusterfs.provisioner;

import java.util.Objects;

/** The reason why a request about a volume has failed. People read it, mostly in an Event. */
public final class VolumeFailure extends Exception {
  private static final long serialVersionUID = 1;

  VolumeFailure(String reason) {
    super(reason);
  }

  VolumeFailure(String reason, Throwable cause) {
    super(reason, cause);
  }

  String reason() {
    return Objects.requireNonNullElse(getMessage(), "");
  }
}
