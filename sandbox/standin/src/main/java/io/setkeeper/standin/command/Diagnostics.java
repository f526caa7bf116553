package io.setkeeper.standin.command;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.exception.MongoServerError;
import io.setkeeper.standin.member.Member;
import io.setkeeper.standin.replset.MongoError;
import io.setkeeper.standin.replset.ServerReplies;
import io.setkeeper.standin.store.Fields;
import io.setkeeper.standin.wire.Request;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The commands that report on the process. */
final class Diagnostics {
  private static final String SHUTDOWN_TIMEOUT = "shutdownTimeoutMillisForSignaledShutdown";

  private final Member member;
  private final List<String> arguments;
  private final Instant started = Instant.now();

  Diagnostics(Member member, List<String> arguments) {
    this.member = member;
    this.arguments = arguments;
  }

  /** Returns the reply, or empty if the command is not one of these. */
  Optional<Document> answer(Request request) {
    var command = request.body();
    var reply =
        switch (request.name().toLowerCase(Locale.ROOT)) {
          case "ping", "endsessions", "refreshsessions", "killsessions", "killallsessions" ->
              new Document();
          case "buildinfo" -> buildInfo();
          case "whatsmyuri" -> new Document("you", address(request));
          case "getlog" -> log(String.valueOf(command.get(request.name())));
          case "getparameter" -> getParameter(command);
          case "setparameter" -> setParameter(command);
          // Only long operations are of interest here, and the stand-in has none.
          case "currentop" -> new Document("inprog", List.of());
          case "hostinfo" -> hostInfo();
          case "getcmdlineopts" -> commandLine();
          case "serverstatus" -> serverStatus();
          case "connectionstatus" ->
              new Document(
                  "authInfo",
                  new Document("authenticatedUsers", List.of())
                      .append("authenticatedUserRoles", List.of()));
          case "startsession" -> session();
          case "getfreemonitoringstatus" -> new Document("state", "disabled");
          default -> null;
        };
    if (reply != null) {
      reply.putIfAbsent("ok", 1.0);
    }
    return Optional.ofNullable(reply);
  }

  /** The sidecar learns the name of the set here if the pod's command line does not have it. */
  private Document commandLine() {
    var replication = new Document("replSet", member.setup().setName());
    return new Document("argv", arguments)
        .append("parsed", new Document("replication", replication));
  }

  private static String address(Request request) {
    return request.channel().remoteAddress() instanceof InetSocketAddress remote
        ? remote.getAddress().getHostAddress() + ":" + remote.getPort()
        : "";
  }

  private static Document buildInfo() {
    return new Document("version", ServerReplies.VERSION)
        .append("gitVersion", "setkeeper-standin")
        .append("modules", List.of())
        .append("allocator", "system")
        .append("javascriptEngine", "none")
        .append("sysInfo", "deprecated")
        .append("versionArray", List.of(5, 0, 7, 0))
        .append("openssl", new Document("running", "disabled").append("compiled", "disabled"))
        .append("buildEnvironment", new Document())
        .append("bits", 64)
        .append("debug", false)
        .append("maxBsonObjectSize", 16 * 1024 * 1024)
        .append("storageEngines", List.of("setkeeperStandIn"));
  }

  private static Document log(String which) {
    return switch (which) {
      case "*" -> new Document("names", List.of("global", "startupWarnings"));
      case "global", "startupWarnings" ->
          new Document("totalLinesWritten", 0).append("log", List.of());
      default -> throw new MongoServerError(96, "OperationFailed", "No log named '" + which + "'");
    };
  }

  private Document getParameter(Document command) {
    if (command.containsKey(SHUTDOWN_TIMEOUT)) {
      return new Document(SHUTDOWN_TIMEOUT, shutdownTimeoutMillis());
    }
    if (!command.containsKey("featureCompatibilityVersion")) {
      throw new MongoServerError(72, "InvalidOptions", "no option found to get");
    }
    return ServerReplies.featureCompatibilityVersion(member.state());
  }

  private int shutdownTimeoutMillis() {
    return Math.toIntExact(member.departure().timeout().toMillis());
  }

  private Document setParameter(Document command) {
    if (!command.containsKey(SHUTDOWN_TIMEOUT)) {
      throw new MongoServerError(72, "InvalidOptions", "no option found to set");
    }
    int was = shutdownTimeoutMillis();
    long millis = Fields.number(command, SHUTDOWN_TIMEOUT);
    if (millis < 0 || millis > Integer.MAX_VALUE) {
      throw new MongoServerError(
          MongoError.BAD_VALUE.code(),
          MongoError.BAD_VALUE.codeName(),
          "Invalid value for parameter %s: %d".formatted(SHUTDOWN_TIMEOUT, millis));
    }
    member.departure().timeout(Duration.ofMillis(millis));
    return new Document("was", was);
  }

  private static Document hostInfo() {
    return new Document(
            "system",
            new Document("currentTime", Instant.now())
                .append("hostname", hostname())
                .append("cpuAddrSize", 64)
                .append("numCores", Runtime.getRuntime().availableProcessors())
                .append("cpuArch", System.getProperty("os.arch")))
        .append(
            "os",
            new Document("type", System.getProperty("os.name"))
                .append("name", System.getProperty("os.name"))
                .append("version", System.getProperty("os.version")))
        .append("extra", new Document());
  }

  private static String hostname() {
    return Optional.ofNullable(System.getenv("HOSTNAME")).orElse("localhost");
  }

  private Document serverStatus() {
    long millis = Instant.now().toEpochMilli() - started.toEpochMilli();
    var runtime = Runtime.getRuntime();
    int used = (int) ((runtime.totalMemory() - runtime.freeMemory()) >> 20);
    return new Document("host", hostname())
        .append("version", ServerReplies.VERSION)
        .append("process", "mongod")
        .append("pid", ProcessHandle.current().pid())
        .append("uptime", millis / 1_000.0)
        .append("uptimeMillis", millis)
        .append("uptimeEstimate", millis / 1_000)
        .append("localTime", Instant.now())
        .append("mem", new Document("bits", 64).append("resident", used).append("supported", true))
        .append(
            "storageEngine", new Document("name", "setkeeperStandIn").append("persistent", true))
        .append("catalogStats", catalogStats())
        .append("repl", new Document("setName", member.setup().setName()));
  }

  /** Shows whether a member has data before the set is initiated, when listDatabases is refused. */
  private Document catalogStats() {
    return new Document("collections", member.store().userCollections())
        .append("capped", 0)
        .append("timeseries", 0)
        .append("views", 0)
        .append("internalCollections", 0)
        .append("internalViews", 0);
  }

  private static Document session() {
    return new Document("id", new Document("id", java.util.UUID.randomUUID()))
        .append("timeoutMinutes", 30);
  }
}
