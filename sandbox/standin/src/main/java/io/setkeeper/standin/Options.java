package io.setkeeper.standin;

import io.setkeeper.standin.member.ShutdownSequence;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The parts of mongod's command line that the stand-in uses.
 *
 * @param setName {@code --replSet}
 * @param dbpath {@code --dbpath}
 * @param port {@code --port}
 * @param bindTo the addresses to listen on; empty for all addresses
 * @param shutdownTimeout {@code --setParameter shutdownTimeoutMillisForSignaledShutdown}
 */
record Options(
    String setName, Path dbpath, int port, List<String> bindTo, Duration shutdownTimeout) {
  private static final int DEFAULT_PORT = 27017;
  private static final String SHUTDOWN_TIMEOUT = "shutdownTimeoutMillisForSignaledShutdown=";

  /** Options that take a value and have no effect here. */
  private static final Set<String> IGNORED_WITH_VALUE =
      Set.of(
          "--oplogSize",
          "--oplogMinRetentionHours",
          "--wiredTigerCacheSizeGB",
          "--logpath",
          "--unixSocketPrefix",
          "--pidfilepath",
          "--storageEngine",
          "--slowms",
          "--profile",
          "--filePermissions",
          "--verbose");

  /** Options without a value that have no effect here. */
  private static final Set<String> IGNORED =
      Set.of(
          "--journal",
          "--nounixsocket",
          "--quiet",
          "--logappend",
          "--directoryperdb",
          "--noscripting",
          "--ipv6",
          "-v");

  /** Options that the stand-in refuses, because a user would rely on their effect. */
  private static final Map<String, String> REFUSED =
      Map.of(
          "--auth", "authentication",
          "--keyFile", "authentication",
          "--tlsMode", "TLS",
          "--sslMode", "TLS",
          "--configsvr", "sharding",
          "--shardsvr", "sharding",
          "--config", "configuration files",
          "-f", "configuration files",
          "--fork", "running in the background");

  /** A command line that mongod or the stand-in does not accept. */
  static final class BadOption extends Exception {
    BadOption(String message) {
      super(message);
    }
  }

  static Options parse(List<String> arguments) throws BadOption {
    String set = "";
    Path dbpath = Path.of("/data/db");
    int port = DEFAULT_PORT;
    List<String> bindTo = List.of("127.0.0.1");
    Duration shutdownTimeout = ShutdownSequence.DEFAULT_TIMEOUT;
    var rest = new ArrayList<>(arguments);
    while (!rest.isEmpty()) {
      var flag = rest.removeFirst();
      int equals = flag.startsWith("--") ? flag.indexOf('=') : -1;
      if (equals > 0) {
        rest.addFirst(flag.substring(equals + 1));
        flag = flag.substring(0, equals);
      }
      switch (flag) {
        case "--replSet" -> set = value(flag, rest);
        case "--dbpath" -> dbpath = Path.of(value(flag, rest));
        case "--port" -> port = port(value(flag, rest));
        case "--bind_ip" -> bindTo = addresses(value(flag, rest));
        case "--bind_ip_all" -> bindTo = List.of();
        case "--setParameter" ->
            shutdownTimeout = shutdownTimeout(value(flag, rest)).orElse(shutdownTimeout);
        default -> other(flag, rest);
      }
    }
    if (set.isEmpty()) {
      throw new BadOption(
          "The stand-in mongod only runs as a member of a replica set: set --replSet NAME");
    }
    return new Options(set, dbpath, port, bindTo, shutdownTimeout);
  }

  private static void other(String flag, List<String> rest) throws BadOption {
    var missing = REFUSED.get(flag);
    if (missing != null) {
      throw new BadOption(
          "The stand-in mongod has no %s (%s): run the set with a real mongod"
              .formatted(missing, flag));
    }
    if (IGNORED_WITH_VALUE.contains(flag)) {
      value(flag, rest);
    } else if (!IGNORED.contains(flag)) {
      throw new BadOption(
          "Error parsing command line: unrecognised option '"
              + flag
              + "'\ntry 'mongod --help' for more information");
    }
  }

  private static String value(String flag, List<String> rest) throws BadOption {
    if (rest.isEmpty()) {
      throw new BadOption(
          "Error parsing command line: the required argument for option '" + flag + "' is missing");
    }
    return rest.removeFirst();
  }

  private static int port(String text) throws BadOption {
    try {
      int port = Integer.parseInt(text);
      if (port > 0 && port < 55_536) {
        return port;
      }
    } catch (NumberFormatException _) {
      // reported below
    }
    throw new BadOption(
        "Bad value for --port: '"
            + text
            + "'; it must be between 1 and 55535 (replication uses the port 10000 higher)");
  }

  /**
   * Reads the shutdown timeout from a "name=value" parameter. Returns empty for any other
   * parameter, which has no effect here.
   */
  private static Optional<Duration> shutdownTimeout(String parameter) throws BadOption {
    if (!parameter.startsWith(SHUTDOWN_TIMEOUT)) {
      return Optional.empty();
    }
    var text = parameter.substring(SHUTDOWN_TIMEOUT.length());
    try {
      int millis = Integer.parseInt(text);
      if (millis >= 0) {
        return Optional.of(Duration.ofMillis(millis));
      }
    } catch (NumberFormatException _) {
      // reported below
    }
    throw new BadOption(
        "Bad value for --setParameter %s'%s'; it must be a number of milliseconds, 0 or more"
            .formatted(SHUTDOWN_TIMEOUT, text));
  }

  private static List<String> addresses(String text) {
    var addresses = List.of(text.split(",", -1));
    return addresses.contains("*") || addresses.contains("0.0.0.0") ? List.of() : addresses;
  }
}
