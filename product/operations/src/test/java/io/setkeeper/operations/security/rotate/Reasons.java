package io.setkeeper.operations.security.rotate;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import org.junit.jupiter.api.function.Executable;

/** The reasons for which checks block a rotation. */
final class Reasons {
  private Reasons() {}

  /** The reason of a check that must block. */
  static StepReason blocking(Executable check) {
    return assertThrows(BlockedException.class, check).blocked().why();
  }
}
