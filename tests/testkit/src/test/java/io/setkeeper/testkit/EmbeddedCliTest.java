package io.setkeeper.testkit;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** It is isolated, because Awaitility would throw its exception in other tests that wait. */
@Isolated
class EmbeddedCliTest {
  @Test
  void aFailedThreadOfTheCliFailsNoWait() throws IOException {
    try (var cli = loadTheCli()) {
      assertThatCode(() -> awaitFailedThread(cli)).doesNotThrowAnyException();
    }
  }

  @Test
  void aFailedThreadOfTheTestStillFailsAWait() throws IOException {
    try (var _ = loadTheCli()) {
      assertThatThrownBy(() -> awaitFailedThread(getClass().getClassLoader())).hasMessage("closed");
    }
  }

  private static EmbeddedCli.Loader loadTheCli() throws IOException {
    return new EmbeddedCli.Loader(Path.of("none.jar").toUri().toURL());
  }

  /** The wait has two polls, so that it sees a failure during the first one. */
  private static void awaitFailedThread(ClassLoader contextLoader) {
    Thread failing =
        Thread.ofVirtual()
            .unstarted(() -> {
              throw new IllegalStateException("closed");
            });
    failing.setContextClassLoader(contextLoader);
    await()
        .until(() -> {
          if (failing.getState() == Thread.State.TERMINATED) {
            return true;
          }
          failing.start();
          failing.join();
          return false;
        });
  }
}
