package io.setkeeper.core.state;

import java.time.Instant;

/**
 * The Lease that a sidecar takes before it initiates a set. It keeps two sidecars from trying at
 * the same time. It does not fence: the state ConfigMap does.
 */
public sealed interface LeaseView {
  /** It could not be read. */
  record Unknown(String why) implements LeaseView {}

  /** Nobody holds it. */
  record Free() implements LeaseView {}

  /** A pod holds it until then, unless it renews it. */
  record Held(String pod, Instant until) implements LeaseView {}
}
