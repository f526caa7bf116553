package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Run;
import java.time.Duration;
import java.util.List;

/** A client process that writes numbers one after the other until it is stopped. */
record Writer(Background client) implements AutoCloseable {

  static Writer start(Setkeeper setkeeper, List<String> command) {
    return new Writer(
        Background.start(Run.builder(setkeeper.folder(), setkeeper.environment(), command)));
  }

  /** The numbers whose writes a majority has acknowledged so far. */
  List<Integer> acknowledged() {
    // The last line may be incomplete, so only lines that end in a line break count.
    String said = client.out();
    return said.substring(0, said.lastIndexOf('\n') + 1).lines().map(Integer::valueOf).toList();
  }

  /** Waits until this many more writes are acknowledged. Fails at once if the client has exited. */
  void awaitMore(int writes) {
    int wanted = acknowledged().size() + writes;
    await("acknowledged writes")
        .atMost(Duration.ofMinutes(2))
        .until(
            () -> {
              assertThat(client.process().isAlive())
                  .as("the client is running; its output: %s", client.err())
                  .isTrue();
              return acknowledged().size() >= wanted;
            });
  }

  @Override
  public void close() {
    client.close();
  }
}
