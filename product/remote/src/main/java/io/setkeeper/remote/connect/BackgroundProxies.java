package io.setkeeper.remote.connect;

import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.MongoDeployment;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.Optional;

/**
 * The proxies for a client in this process. A thread keeps them up to date until they are closed.
 */
public final class BackgroundProxies implements AutoCloseable {
  private final Connect proxies;
  private final String uri;
  private final Thread follower;

  private BackgroundProxies(Connect proxies, String uri, ConnectReporter reporter) {
    this.proxies = proxies;
    this.uri = uri;
    this.follower =
        Thread.ofPlatform().name("connect").daemon().start(() -> follow(proxies, reporter));
  }

  /** Opens them, and waits as {@link Connect#untilReady} does. */
  public static BackgroundProxies open(
      MongoDeployment deployment, MongodAccess access, Duration timeout)
      throws InterruptedException {
    ConnectReporter silent =
        new ConnectReporter(new PrintWriter(Writer.nullWriter()), Optional.empty(), false);
    Connect proxies = Connect.open(deployment, access, new ProxyPorts(Optional.empty()));
    try {
      return new BackgroundProxies(proxies, proxies.untilReady(timeout, silent), silent);
    } catch (RuntimeException | InterruptedException e) {
      proxies.close();
      throw e;
    }
  }

  private static void follow(Connect proxies, ConnectReporter reporter) {
    try {
      proxies.stay(reporter);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** The connection string, without credentials. */
  public String uri() {
    return uri;
  }

  @Override
  public void close() {
    follower.interrupt();
    try {
      follower.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    proxies.close();
  }
}
