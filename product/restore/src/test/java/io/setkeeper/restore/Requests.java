package io.setkeeper.restore;

import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreTarget;
import java.time.Instant;
import java.util.Optional;

/** Restore requests with the usual options. */
public final class Requests {
  private Requests() {}

  public static RestoreRequest of(Instant to, boolean readOnly, Optional<String> image) {
    return of(
        new RestoreTarget.Second(to),
        readOnly,
        image,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** A restore into a namespace that the user names. */
  public static RestoreRequest into(Instant to, String namespace) {
    Optional<String> none = Optional.empty();
    return of(
        new RestoreTarget.Second(to), false, none, Optional.of(namespace), none, Optional.empty());
  }

  public static RestoreRequest of(
      RestoreTarget to,
      boolean readOnly,
      Optional<String> image,
      Optional<String> into,
      Optional<String> account,
      Optional<Integer> replicas) {
    return new RestoreRequest(
        to, readOnly, image, into, account, replicas, Optional.empty(), false);
  }
}
