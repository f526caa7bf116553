package io.setkeeper.cli.connect;

import io.setkeeper.remote.connect.ChildProcess;
import io.setkeeper.remote.connect.Connect;
import io.setkeeper.remote.connect.ConnectReporter;
import java.util.List;
import java.util.Map;

/** The open proxies of a replica set, while somebody uses them. */
public record OpenProxies(Connect connect, ConnectReporter reporter) {
  /** Follows the set until the process ends. */
  public void stay() throws InterruptedException {
    connect.stay(reporter);
  }

  /**
   * Runs a command, and follows the set meanwhile.
   *
   * @param uri the connection string, for its environment
   * @param afterwards runs when the command has ended, if this process was asked to end before that
   * @return the command's exit code
   */
  public int run(List<String> command, String uri, Runnable afterwards)
      throws InterruptedException {
    try (ChildProcess child =
        ChildProcess.start(command, Map.of(ChildProcess.VARIABLE, uri), afterwards)) {
      Thread following =
          Thread.ofPlatform()
              .name("connect")
              .daemon()
              .start(() -> {
                try {
                  stay();
                } catch (InterruptedException ended) {
                  Thread.currentThread().interrupt();
                }
              });
      int code = child.await();
      following.interrupt();
      following.join();
      return code;
    }
  }
}
