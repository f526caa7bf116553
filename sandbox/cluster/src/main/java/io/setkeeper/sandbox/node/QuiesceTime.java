package io.setkeeper.sandbox.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.sandbox.image.MongodArguments;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The quiesce period of a mongod: the time between SIGTERM and its exit, 15 s by default. It lets a
 * secondary take over as primary, and lets clients find another member. When all members end
 * together, no member is left to take over. The period is then cut to 1 s, which is enough for the
 * secondaries to replicate the primary's last writes.
 *
 * <p>Each mongod still shuts down cleanly. One that rejects the change, because it requires
 * authentication or TLS, or is older than 5.0, keeps its own period.
 */
final class QuiesceTime {
  private static final Logger LOG = LoggerFactory.getLogger(QuiesceTime.class);
  private static final String PARAMETER = "shutdownTimeoutMillisForSignaledShutdown";
  private static final int MILLIS = 1_000;

  private static final int PORT = 27_017;
  private static final int TIMEOUT_MILLIS = 1_000;

  private static final int OP_MSG = 2013;
  private static final byte INT_32 = 0x10;
  private static final byte STRING = 0x02;

  private QuiesceTime() {}

  /**
   * Shortens the period of a process that runs mongod. A mongos is killed: it stores nothing, and
   * would wait 15 s for config servers that have ended. Does nothing for other processes.
   */
  static void shorten(ProcessHandle process) {
    if (process.info().command().filter(program -> program.endsWith("/mongos")).isPresent()) {
      process.destroyForcibly();
      return;
    }
    process
        .info()
        .arguments()
        .map(List::of)
        .flatMap(QuiesceTime::address)
        .ifPresent(mongod -> {
          try (Socket socket = new Socket()) {
            socket.connect(mongod, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(setParameter());
            int _ = socket.getInputStream().read(); // in effect once mongod has replied
          } catch (IOException e) {
            LOG.debug("mongod at {} keeps its own quiesce period: {}", mongod, e.getMessage());
          }
        });
  }

  /**
   * The address on which mongod listens, according to a command line from {@link MongodArguments}.
   */
  private static Optional<InetSocketAddress> address(List<String> arguments) {
    int port = value(arguments, "--port").map(Integer::parseInt).orElse(PORT);
    return arguments.contains("--dbpath")
        ? value(arguments, "--bind_ip").map(address -> new InetSocketAddress(address, port))
        : Optional.empty();
  }

  private static Optional<String> value(List<String> arguments, String flag) {
    for (int i = 0; i < arguments.size(); i++) {
      if (arguments.get(i).startsWith(flag + "=")) {
        return Optional.of(arguments.get(i).substring(flag.length() + 1));
      }
      if (arguments.get(i).equals(flag) && i + 1 < arguments.size()) {
        return Optional.of(arguments.get(i + 1));
      }
    }
    return Optional.empty();
  }

  /**
   * The message {@code {setParameter: 1, shutdownTimeoutMillisForSignaledShutdown: 1000, $db:
   * "admin"}}.
   */
  private static byte[] setParameter() {
    ByteBuffer message = ByteBuffer.allocate(128).order(ByteOrder.LITTLE_ENDIAN);
    message.putInt(0).putInt(1).putInt(0).putInt(OP_MSG).putInt(0).put((byte) 0);
    int document = message.position();
    message.putInt(0);
    name(message, INT_32, "setParameter").putInt(1);
    name(message, INT_32, PARAMETER).putInt(MILLIS);
    name(message, STRING, "$db").putInt("admin".length() + 1);
    text(message, "admin").put((byte) 0);
    message.putInt(document, message.position() - document).putInt(0, message.position());
    byte[] bytes = new byte[message.position()];
    message.flip().get(bytes);
    return bytes;
  }

  private static ByteBuffer name(ByteBuffer message, byte type, String name) {
    return text(message.put(type), name);
  }

  private static ByteBuffer text(ByteBuffer message, String text) {
    return message.put(text.getBytes(UTF_8)).put((byte) 0);
  }
}
