package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionLossTest {
  @ParameterizedTest
  @CsvSource({
    "OFF, , NONE",
    "TRANSITION, OFF, NONE",
    "REQUIRED, REQUIRED, NONE",
    "TRANSITION, REQUIRED, POSSIBLE",
    "REQUIRED, TRANSITION, POSSIBLE",
    "TRANSITION, , POSSIBLE",
    ", TRANSITION, POSSIBLE",
    "REQUIRED, , UNKNOWN",
    ", REQUIRED, UNKNOWN"
  })
  void oneSuccessorThatDiffersOrIsUnknownCounts(
      @Nullable AuthMode own, @Nullable AuthMode other, SessionLoss loss) {
    Optional<AuthMode> mode = Optional.ofNullable(own);

    assertThat(SessionLoss.of(mode, List.of(mode, Optional.ofNullable(other)))).isEqualTo(loss);
  }
}
