package io.setkeeper.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.Refusal;
import org.junit.jupiter.api.Test;

class RestoreRunTest {
  @Test
  void whatIsNoTimeIsRefusedWithAnExample() {
    assertThatThrownBy(() -> RestoreRun.second("yesterday"))
        .isInstanceOf(Refusal.class)
        .hasMessageContainingAll("'yesterday' is not a time", "2026-12-17 14:03:07");
  }
}
