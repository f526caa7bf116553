package io.setkeeper.standin.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.standin.store.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DataStateMachineTest {
  @Test
  void aLogThatCantBeWrittenIsReported() throws Exception {
    List<Throwable> reported = new ArrayList<>();
    IOException full = new IOException("No space left on device");
    try (var data = new DataStateMachine(new Store(), () -> {}, reported::add)) {
      data.notifyLogFailed(full, null);
    }
    assertThat(reported).containsExactly(full);
  }
}
