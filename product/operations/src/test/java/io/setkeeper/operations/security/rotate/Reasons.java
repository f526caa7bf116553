package io.setkeeper.operations.security.rotate;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StepResult;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** The reasons that a rotation returns. */
public final class Reasons {
  private Reasons() {}

  /** The reason of a check that must block. */
  public static StepReason blocking(Executable check) {
    return assertThrows(BlockedException.class, check).blocked().why();
  }

  /** The codes of the changes that were made. */
  public static Stream<StepReason.Code> applied(List<StepResult> results) {
    return results.stream()
        .flatMap(it ->
            it instanceof StepResult.Applied applied
                ? Stream.of(applied.what().code())
                : Stream.empty());
  }
}
