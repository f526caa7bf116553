package io.setkeeper.glusterfs.provisioner;

import java.util.Objects;

/** The reason why a volume can't be had as asked for. People read it in an Event. */
final class Refusal extends Exception {
  private static final long serialVersionUID = 1;

  Refusal(String reason) {
    super(reason);
  }

  Refusal(String reason, Throwable cause) {
    super(reason, cause);
  }

  String reason() {
    return Objects.requireNonNullElse(getMessage(), "");
  }
}
