package io.setkeeper.server;

import io.setkeeper.keeper.log.LineLogging;
import io.setkeeper.proxy.ReplicaSetProxy;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.kubeconfig.ClientWarmUp;
import io.setkeeper.sandbox.Sandbox;
import io.setkeeper.sandbox.SandboxException;
import io.setkeeper.sandbox.SandboxSettings;
import io.setkeeper.server.mongod.MongodProgram;
import io.setkeeper.system.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** The server process: it runs the sandbox and its members' proxies until SIGTERM. */
public final class SandboxServer {
  /** The first port in the search for free ones: MongoDB's own port plus 100. */
  private static final int FIRST_PORT = 27_117;

  private SandboxServer() {}

  /**
   * Selects the sidecars' logging, which keeps their logs apart. Call it before any logger exists.
   */
  public static void openLog() {
    LineLogging.configure("info", false);
  }

  /**
   * Runs until the process is asked to end. The process then waits until everything is closed.
   *
   * @param gluster whether a new sandbox gets its own GlusterFS
   * @param owner the process that the server ends with, if there is one
   */
  public static void run(
      StateDirectory state,
      Dist dist,
      MongodProgram mongod,
      boolean gluster,
      Optional<ProcessHandle> owner)
      throws InterruptedException {
    ClientWarmUp.start(); // for the sidecars
    CountDownLatch stopRequested = new CountDownLatch(1);
    owner.ifPresent(process -> {
      var _ = process.onExit().thenRun(stopRequested::countDown);
    });
    CountDownLatch ended = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> endAndWait(stopRequested, ended), "end"));
    SandboxSettings settings =
        new SandboxSettings(
            state.path(),
            // A sandbox with an owner runs tests, which need mongod's tolerant defaults.
            Images.of(dist, mongod, state, owner.isEmpty()),
            GlusterStorage.of(state, gluster),
            Clock.systemUTC());
    try (ReplicaSetProxy proxies =
            new ReplicaSetProxy(FIRST_PORT, ProxyFile.read(state.proxies()));
        Sandbox sandbox = Sandbox.start(settings);
        ProxyUpdater _ = new ProxyUpdater(sandbox.store(), proxies, state)) {
      RecordedMongod.write(state, mongod);
      AtomicFile.write(state.ready(), ProcessHandle.current().pid() + "\n");
      stopRequested.await();
      Files.deleteIfExists(state.ready());
    } catch (SandboxException e) {
      throw new CommandException(
          "The sandbox can't start: " + e.getMessage(), "See its log: " + state.serverLog());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      ended.countDown();
    }
  }

  private static void endAndWait(CountDownLatch stopRequested, CountDownLatch ended) {
    stopRequested.countDown();
    try {
      ended.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
