package io.setkeeper.core.state;

import io.setkeeper.core.keys.Annotations;
import java.time.Duration;

/** What the annotation {@link Annotations#COMPATIBILITY} asks for. */
public sealed interface CompatibilityRequest {
  /** Nothing. The sidecar prints how to raise the FCV. */
  record Unasked() implements CompatibilityRequest {}

  /** Raise the FCV to this version, or keep it there. */
  record Exactly(MongoVersion version) implements CompatibilityRequest {}

  /** Raise the FCV to the release of the members after all of them have run it for this time. */
  record After(Duration time) implements CompatibilityRequest {}

  /** Whether it asks for another FCV than this one, now or after some time. */
  default boolean raises(Compatibility now) {
    return !now.isAt(now.release())
        && (this instanceof After || equals(new Exactly(now.release())));
  }
}
