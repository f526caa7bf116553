package io.setkeeper.glusterfs.service;

import com.sun.net.httpserver.HttpServer;
import io.setkeeper.glusterfs.gluster.Gluster;
import io.setkeeper.glusterfs.gluster.GlusterFailure;
import io.setkeeper.glusterfs.gluster.MountedVolume;
import io.setkeeper.glusterfs.token.TokenCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The volume service. It runs on one machine of a Gluster pool, and creates volumes on all of them.
 */
public final class VolumeService implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeService.class);

  private final ServiceSettings settings;
  private final HttpServer server;
  private final Operations operations;
  private final ExecutorService threads;

  private VolumeService(
      ServiceSettings settings, HttpServer server, Operations operations, ExecutorService threads) {
    this.settings = settings;
    this.server = server;
    this.operations = operations;
    this.threads = threads;
  }

  /**
   * Starts the service. It needs no running glusterd yet: until there is one, it answers with that
   * reason.
   *
   * @throws UnusableSettings if it can't run with these settings
   */
  public static VolumeService start(ServiceSettings settings) throws UnusableSettings {
    check(settings);
    if (settings.address().isLoopbackAddress()) {
      LOG.warn(
          "{} is reached only from this machine: Kubernetes needs an address in its network",
          settings.address().getHostAddress());
    }
    limitRequests();
    HttpServer server;
    try {
      server = HttpServer.create(settings.listen(), 0);
    } catch (IOException e) {
      throw new UnusableSettings(
          "The service can't listen on %s (%s)".formatted(settings.listen(), e.getMessage()),
          "Choose an address of this machine and a free port: --listen ADDRESS:PORT");
    }
    Clock clock = Clock.systemUTC();
    Gluster gluster = new Gluster(settings.gluster(), settings.socket());
    PoolReader reader = new PoolReader(gluster, settings.address(), settings.bricks());
    Removal removal = new Removal(gluster, reader, settings);
    Creation creation = new Creation(gluster, reader, removal, settings, clock);
    Operations operations = new Operations();
    operations.tidy(() -> tidy(settings, removal));
    Api api = new Api(gluster, reader, operations, creation, removal, settings.copies());
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    server.setExecutor(threads);
    server.createContext("/", new HttpEndpoint(api, settings.key().map(TokenCheck::new), clock));
    server.start();
    return new VolumeService(settings, server, operations, threads);
  }

  private static void check(ServiceSettings settings) throws UnusableSettings {
    if (settings.key().isEmpty() && settings.listen().getAddress().isAnyLocalAddress()) {
      throw new UnusableSettings(
          "Without a key, everybody who reaches the service can delete volumes, so it does not"
              + " listen on every network",
          "Listen on this machine's address in the storage network, or give a key: --key-file FILE");
    }
    if (!Files.isDirectory(settings.bricks())) {
      throw new UnusableSettings(
          "The directory for the volumes, %s, does not exist".formatted(settings.bricks()),
          "Create it on every machine of the pool, on the disk for the volumes");
    }
  }

  /** Slow and large requests end. These are settings of the JVM, read with its first server. */
  private static void limitRequests() {
    System.setProperty("sun.net.httpserver.maxReqTime", "60");
    System.setProperty("sun.net.httpserver.maxRspTime", "600");
    System.setProperty("sun.net.httpserver.maxReqHeaderSize", "65536");
    System.setProperty("jdk.httpserver.maxConnections", "1000");
  }

  private static void tidy(ServiceSettings settings, Removal removal)
      throws GlusterFailure, IOException, InterruptedException {
    MountedVolume.unmountAll(Removal.mounts(settings));
    removal.sweep();
  }

  /** The {@code resturl} for the StorageClass. */
  public String url() {
    return settings.url(port());
  }

  /** The port that the service listens on. */
  public int port() {
    return server.getAddress().getPort();
  }

  /** Stops the service. A running operation is cut short, and the next start tidies up. */
  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
    operations.close();
    LOG.info("The volume service has stopped");
  }
}
