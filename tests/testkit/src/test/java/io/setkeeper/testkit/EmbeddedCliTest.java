package io.setkeeper.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** It is isolated, because Awaitility would throw its exception in other tests that wait. */
@Isolated
class EmbeddedCliTest {
  @Test
  void aFailedThreadEndsAWaitUnlessItIsTheProgramsOwn() throws IOException {
    try (var program = new EmbeddedCli.Loader(Path.of("none.jar").toUri().toURL())) {
      awaitFailedThread(program);

      assertThatThrownBy(() -> awaitFailedThread(getClass().getClassLoader())).hasMessage("closed");
    }
  }

  /** The wait has two polls, so that it sees a failure during the first one. */
  private static void awaitFailedThread(ClassLoader inherited) {
    AtomicBoolean hasFailed = new AtomicBoolean();
    await()
        .until(
            () -> {
              if (hasFailed.getAndSet(true)) {
                return true;
              }
              Thread parent = Thread.currentThread();
              ClassLoader own = parent.getContextClassLoader();
              parent.setContextClassLoader(inherited);
              Thread child =
                  Thread.startVirtualThread(
                      () -> {
                        throw new IllegalStateException("closed");
                      });
              parent.setContextClassLoader(own);
              child.join();
              return false;
            });
  }
}
