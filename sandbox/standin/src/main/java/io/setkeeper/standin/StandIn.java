package io.setkeeper.standin;

import io.setkeeper.standin.command.CommandTable;
import io.setkeeper.standin.member.Dbpath;
import io.setkeeper.standin.member.HostPort;
import io.setkeeper.standin.member.Member;
import io.setkeeper.standin.wire.WireServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A stand-in for {@code mongod} on machines that have none. It accepts mongod's options and uses
 * its exit codes.
 */
public final class StandIn implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StandIn.class);

  /** mongod's exit codes. */
  private static final int BAD_OPTIONS = 2;

  private static final int DISK_FAILED = 14;
  private static final int NET_ERROR = 48;
  private static final int DATA_ERROR = 100;

  private final Dbpath dbpath;
  private final Member member;
  private final WireServer server;

  private StandIn(Dbpath dbpath, Member member, WireServer server) {
    this.dbpath = dbpath;
    this.member = member;
    this.server = server;
  }

  /** The reason why the process cannot start, with mongod's exit code for it. */
  static final class CannotStart extends Exception {
    private final int exitCode;

    CannotStart(int exitCode, String message, Throwable cause) {
      super(message, cause);
      this.exitCode = exitCode;
    }

    int exitCode() {
      return exitCode;
    }
  }

  /** Runs until the process receives SIGTERM, or can't write to its disk. */
  public static void main(String[] arguments) throws InterruptedException {
    disableDnsCache();
    try {
      var running = start(List.of(arguments));
      var _ = running.dbpath.failure().thenAccept(StandIn::abort);
      var ended = new CountDownLatch(1);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> running.shutDown(ended), "shutdown"));
      ended.await();
    } catch (CannotStart e) {
      System.err.println(e.getMessage());
      System.exit(e.exitCode());
    }
  }

  /**
   * Turns off the JDK's DNS cache, because a pod that was recreated has another address. mongod
   * resolves a name each time too.
   *
   * <p>By default the JDK caches an address for 30 seconds and a failed lookup for 10 seconds, for
   * all threads. It does so even if the pod's name appeared a moment later, or if the thread was
   * interrupted while it read the hosts file.
   *
   * <p>The system property sun.net.inetaddr.negative.ttl would not help: java.security takes
   * precedence over it.
   */
  private static void disableDnsCache() {
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  /** Starts with this command line. */
  static StandIn start(List<String> arguments) throws CannotStart {
    Options options;
    try {
      options = Options.parse(arguments);
    } catch (Options.BadOption e) {
      throw new CannotStart(BAD_OPTIONS, String.valueOf(e.getMessage()), e);
    }
    var addresses = addresses(options);
    checkPorts(addresses, options.port());
    var dbpath = open(options);
    try {
      var setup =
          new Member.Setup(
              options.setName(), addresses, options.port(), defaultHost(addresses, options.port()));
      var member = Member.start(setup, dbpath);
      member.departure().timeout(options.shutdownTimeout());
      var server =
          WireServer.start(
              addresses.stream()
                  .map(address -> new InetSocketAddress(address, options.port()))
                  .toList(),
              new CommandTable(member, arguments));
      LOG.info("Waiting for connections on {} port {}", addresses, options.port());
      return new StandIn(dbpath, member, server);
    } catch (BindException e) {
      throw new CannotStart(NET_ERROR, "Failed to set up listener: " + e.getMessage(), e);
    } catch (IOException e) {
      throw new CannotStart(DATA_ERROR, "Cannot use the dbpath: " + e.getMessage(), e);
    }
  }

  private static List<InetAddress> addresses(Options options) throws CannotStart {
    var addresses = new ArrayList<InetAddress>();
    try {
      for (var name : options.bindTo()) {
        addresses.add(InetAddress.getByName(name));
      }
      if (addresses.isEmpty()) {
        addresses.add(InetAddress.getByName("0.0.0.0"));
      }
    } catch (UnknownHostException e) {
      throw new CannotStart(NET_ERROR, "Failed to set up listener: HostNotFound: " + e, e);
    }
    return addresses;
  }

  private static String defaultHost(List<InetAddress> addresses, int port) {
    var first = addresses.getFirst();
    var host =
        first.isAnyLocalAddress()
            ? Optional.ofNullable(System.getenv("HOSTNAME")).orElse("localhost")
            : first.getHostAddress();
    return host + ":" + port;
  }

  /**
   * Checks that the ports are free before anything is written, so that a second process on the same
   * port leaves no trace.
   */
  private static void checkPorts(List<InetAddress> addresses, int port) throws CannotStart {
    for (var address : addresses) {
      for (int wanted : new int[] {port, port + HostPort.RAFT_OFFSET}) {
        try (var probe = new ServerSocket()) {
          probe.setReuseAddress(true);
          probe.bind(new InetSocketAddress(address, wanted));
        } catch (IOException e) {
          throw new CannotStart(
              NET_ERROR,
              "Failed to set up listener: SocketException: %s: %s:%d"
                  .formatted(e.getMessage(), address.getHostAddress(), wanted),
              e);
        }
      }
    }
  }

  private static Dbpath open(Options options) throws CannotStart {
    var directory = options.dbpath();
    if (!Files.isDirectory(directory)) {
      throw new CannotStart(
          DATA_ERROR,
          "NonExistentPath: Data directory %s not found. Create the missing directory or specify another path using (1) the --dbpath command line option, or (2) by adding the 'storage.dbPath' option in the configuration file."
              .formatted(directory),
          new IOException());
    }
    try {
      return Dbpath.open(directory);
    } catch (Dbpath.InUse e) {
      throw new CannotStart(
          DATA_ERROR,
          e.getMessage()
              + " (Resource temporarily unavailable). Another mongod instance is already running on"
              + " the "
              + directory
              + " directory",
          e);
    } catch (IOException e) {
      throw new CannotStart(
          DATA_ERROR, "Attempted to create a lock file on a read-only directory: " + directory, e);
    }
  }

  /** Ends the process at once, as mongod does, so that it takes no part without its disk. */
  private static void abort(Throwable cause) {
    LOG.error("Ending, because the disk has failed", cause);
    Runtime.getRuntime().halt(DISK_FAILED);
  }

  private void shutDown(CountDownLatch ended) {
    depart();
    close();
    ended.countDown();
    // After a signal the JVM would exit with 143; mongod exits with 0.
    Runtime.getRuntime().halt(0);
  }

  /** Runs the shutdown sequence between SIGTERM and the end of the process. */
  void depart() {
    LOG.info("Shutting down");
    try {
      member.departure().run();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops like a process that is killed: without stepping down. */
  @Override
  public void close() {
    server.close();
    member.close();
    try {
      dbpath.close();
    } catch (IOException _) {
      // the lock is released when the process ends
    }
  }
}
