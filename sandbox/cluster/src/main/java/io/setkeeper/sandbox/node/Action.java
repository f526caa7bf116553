package io.setkeeper.sandbox.node;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.RestartProbe;
import io.setkeeper.manifests.template.VariableReferences;
import io.setkeeper.sandbox.image.CannotRunException;
import io.setkeeper.sandbox.image.Launch;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import tools.jackson.databind.node.ObjectNode;

/** The action of a probe or of a lifecycle hook. */
sealed interface Action {
  /** Runs a program in the container's environment. */
  record Exec(List<String> command) implements Action {}

  /** Sends an HTTP GET request. An empty host means the pod. */
  record HttpGet(String scheme, String host, int port, String path, Map<String, String> headers)
      implements Action {}

  /**
   * Does what the script of the {@link RestartProbe} does. The script can't run here: its volume
   * has another path, and the machine may have no bash.
   */
  record AwaitRestart() implements Action {}

  /** Opens a TCP connection. An empty host means the pod. */
  record TcpSocket(String host, int port) implements Action {}

  /** Waits. */
  record Pause(Duration time) implements Action {}

  /** An action that the sandbox does not support. */
  record Unknown(String what) implements Action {}

  /**
   * Parses the action of a probe or hook. A port may be the name of one of the container's ports.
   */
  static Action of(ObjectNode handler, ObjectNode container) {
    if (handler.has("exec")) {
      return new Exec(Fields.texts(handler, "exec", "command"));
    } else if (handler.has("httpGet")) {
      ObjectNode get = Json.with(handler.deepCopy(), "httpGet");
      Map<String, String> headers =
          Fields.objects(get, "httpHeaders").stream()
              .collect(
                  Collectors.toMap(
                      h -> Json.text(h, "name"), h -> Json.text(h, "value"), (a, b) -> b));
      return new HttpGet(
          Fields.optional(get, "scheme").orElse("HTTP").toLowerCase(Locale.ROOT),
          Json.text(get, "host"),
          port(Json.text(get, "port"), container),
          Json.text(get, "path"),
          headers);
    } else if (handler.has("tcpSocket")) {
      return new TcpSocket(
          Json.text(handler, "tcpSocket", "host"),
          port(Json.text(handler, "tcpSocket", "port"), container));
    } else if (handler.has("sleep")) {
      return new Pause(Duration.ofSeconds(Fields.number(handler, 0, "sleep", "seconds")));
    }
    return new Unknown(String.join(", ", handler.propertyNames()));
  }

  private static int port(String port, ObjectNode container) {
    if (port.matches("[0-9]{1,5}")) {
      return Integer.parseInt(port);
    }
    return Fields.objects(container, "ports").stream()
        .filter(p -> Json.text(p, "name").equals(port))
        .mapToInt(p -> Fields.number(p, 0, "containerPort"))
        .findFirst()
        .orElse(0);
  }

  /** Runs the action. Returns the reason if it failed. */
  default Optional<String> run(ActionTarget target, Duration timeout) {
    return switch (this) {
      case Exec exec -> Execution.run(exec.command(), target, timeout);
      case HttpGet get -> Http.get(get, target.address(), timeout);
      case AwaitRestart _ ->
          target.restartPipe().filter(Action::hasLine).map(_ -> RestartProbe.MESSAGE);
      case TcpSocket socket -> connect(socket, target.address(), timeout);
      case Pause pause -> pause(pause, timeout);
      case Unknown unknown ->
          Optional.of(
              "the sandbox supports only exec, httpGet, tcpSocket and sleep, not "
                  + unknown.what());
    };
  }

  /**
   * Waits for a line. Closing the pipe ends the read, which would block a virtual thread's carrier.
   */
  private static boolean hasLine(Path pipe) {
    try (FileChannel channel = FileChannel.open(pipe, READ, WRITE)) {
      FutureTask<Integer> read = new FutureTask<>(() -> channel.read(ByteBuffer.allocate(1)));
      Thread.ofPlatform().daemon().name("restart-probe").start(read);
      return read.get(RestartProbe.WAIT_SECONDS, TimeUnit.SECONDS) > 0;
    } catch (IOException | ExecutionException | TimeoutException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static Optional<String> connect(TcpSocket to, String address, Duration timeout) {
    String host = to.host().isEmpty() ? address : to.host();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, to.port()), (int) timeout.toMillis());
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("dial tcp %s:%d: %s".formatted(host, to.port(), e.getMessage()));
    }
  }

  private static Optional<String> pause(Pause pause, Duration most) {
    try {
      Thread.sleep(pause.time().compareTo(most) < 0 ? pause.time() : most);
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }

  /**
   * The HTTP requests of probes. As in the kubelet, status codes from 200 to 399 mean success, and
   * certificates are not checked.
   */
  final class Http {
    private Http() {}

    static Optional<String> get(Action.HttpGet get, String address, Duration timeout) {
      String host = get.host().isEmpty() ? address : get.host();
      String path = get.path().startsWith("/") ? get.path() : "/" + get.path();
      String url = "%s://%s:%d%s".formatted(get.scheme(), host, get.port(), path);
      try {
        HttpURLConnection connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
        if (connection instanceof HttpsURLConnection https) {
          https.setSSLSocketFactory(trusting().getSocketFactory());
          https.setHostnameVerifier((name, session) -> true);
        }
        connection.setConnectTimeout((int) timeout.toMillis());
        connection.setReadTimeout((int) timeout.toMillis());
        connection.setInstanceFollowRedirects(false);
        get.headers().forEach(connection::setRequestProperty);
        int status = connection.getResponseCode();
        connection.disconnect();
        return status >= 200 && status < 400
            ? Optional.empty()
            : Optional.of("HTTP probe failed with statuscode: " + status);
      } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
        return Optional.of("Get \"%s\": %s".formatted(url, e.getMessage()));
      }
    }

    private static SSLContext trusting() throws GeneralSecurityException {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, SslContextFactory.TRUST_ALL_CERTS, null);
      return context;
    }
  }

  /** The execution of a program in a container's environment and working directory. */
  final class Execution {
    private static final int MOST_OUTPUT = 1024;

    private Execution() {}

    /** Runs a program to its end. Returns the reason if it failed. */
    static Optional<String> run(List<String> command, ActionTarget target, Duration timeout) {
      Process process;
      try {
        NodeContext context = target.context();
        Launch plain =
            new Launch(
                Launch.Kind.NATIVE,
                VariableReferences.expand(command, target.environment()),
                target.environment(),
                List.of(),
                List.of());
        Launch launch = context.lookup().apply(plain, context.names().files());
        Programs.check(plain.command().getFirst());
        process = ProcessGroups.start(launch, target.directory());
      } catch (IOException | CannotRunException e) {
        return Optional.of(Optional.ofNullable(e.getMessage()).orElse(e.toString()));
      }
      return await(process, timeout);
    }

    private static Optional<String> await(Process process, Duration timeout) {
      StringBuilder output = new StringBuilder();
      // A platform thread: a blocking read from a pipe pins a virtual thread's carrier, and there
      // are
      // only as many carriers as cores.
      Thread reader = Thread.ofPlatform().daemon().start(() -> read(process, output));
      try {
        if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
          return Optional.of("command timed out after " + timeout.toSeconds() + "s");
        }
        reader.join(timeout);
        synchronized (output) {
          return process.exitValue() == 0
              ? Optional.empty()
              : Optional.of("exit code " + process.exitValue() + ": " + output.toString().strip());
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Optional.of("interrupted");
      } finally {
        ProcessGroups.kill(process.pid());
      }
    }

    private static void read(Process process, StringBuilder output) {
      try (var in = process.getInputStream()) {
        byte[] bytes = new byte[MOST_OUTPUT];
        for (int n = in.read(bytes); n >= 0; n = in.read(bytes)) {
          synchronized (output) {
            if (output.length() < MOST_OUTPUT) {
              output.append(new String(bytes, 0, n, StandardCharsets.UTF_8));
            }
          }
        }
      } catch (IOException e) {
        synchronized (output) {
          output.append(" (output unreadable: ").append(e.getMessage()).append(')');
        }
      }
    }
  }
}
