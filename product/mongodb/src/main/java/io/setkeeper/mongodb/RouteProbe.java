package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Protection;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.MongodAddress;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.mongodb.tls.CertificateReader;
import io.setkeeper.mongodb.tls.TlsContext;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.mongodb.tls.TlsSockets;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.net.ssl.SSLSocket;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/**
 * A probe of a member's outside address, from this machine. It takes the steps of a driver one by
 * one, to tell which fails. It sends no credentials.
 */
public record RouteProbe(TlsSettings tls, Duration timeout) {
  /**
   * @throws IllegalArgumentException if a file of the settings is invalid; the message names it
   */
  public RouteProbe {
    var _ = TlsContext.of(tls);
  }

  /** How far a client comes. */
  public enum Stage {
    /** The name does not resolve. */
    NO_NAME,
    REFUSED,
    /** The connection is not answered. */
    UNREACHABLE,
    NO_TLS,
    /** The certificate lacks the name. */
    WRONG_NAME,
    UNTRUSTED,
    /** TLS works, but {@code hello} is not answered. */
    NO_HELLO,
    /** A mongod has answered. */
    ANSWERED,
    /** A mongos has answered. It does not report its own address. */
    ROUTER
  }

  /**
   * The result.
   *
   * @param detail the cause of a failure, or the address that the mongod calls its own ({@code me})
   * @param setName the set of the mongod that answered; else empty
   */
  public record Result(Stage stage, String detail, String setName) {}

  /** Probes an address. */
  public Result ask(HostPort address, boolean usesTls) {
    Stage stage = Stage.NO_NAME;
    try {
      List<InetAddress> all = List.of(InetAddress.getAllByName(address.host()));
      stage = Stage.UNREACHABLE;
      List<InetAddress> reached;
      try (Socket plain = connect(all, address.port(), timeout)) {
        if (!usesTls) {
          return hello(address, Optional.empty());
        }
        reached = List.of(plain.getInetAddress());
        stage = Stage.NO_TLS;
        Set<String> names = handshake(tls.acceptingAnyServer(), plain, address);
        if (!tls.allowInvalidHostnames()
            && names.stream().noneMatch(it -> Protection.covers(it, address.host()))) {
          return new Result(Stage.WRONG_NAME, String.join(", ", new TreeSet<>(names)), "");
        }
      }
      stage = Stage.UNREACHABLE;
      try (Socket plain = connect(reached, address.port(), timeout)) {
        stage = Stage.UNTRUSTED;
        var _ = handshake(tls, plain, address);
      }
      stage = Stage.NO_HELLO;
      return hello(address, Optional.of(tls));
    } catch (IOException | GeneralSecurityException | MongoException e) {
      return new Result(e instanceof ConnectException ? Stage.REFUSED : stage, cause(e), "");
    }
  }

  /** Why no TCP connection to an address can be opened; empty if one can. It sends nothing. */
  public static Optional<String> connectionFailure(HostPort address, Duration timeout) {
    try (Socket _ =
        connect(List.of(InetAddress.getAllByName(address.host())), address.port(), timeout)) {
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(cause(e));
    }
  }

  /** Like a driver, it tries each IP address of the name. */
  private static Socket connect(List<InetAddress> all, int port, Duration timeout)
      throws IOException {
    Socket socket = new Socket();
    try {
      socket.connect(new InetSocketAddress(all.getFirst(), port), (int) timeout.toMillis());
      socket.setSoTimeout((int) timeout.toMillis());
      return socket;
    } catch (IOException e) {
      socket.close();
      if (all.size() == 1) {
        throw e;
      }
      return connect(all.subList(1, all.size()), port, timeout);
    }
  }

  /** Returns the names in the server's certificate. */
  private static Set<String> handshake(TlsSettings settings, Socket plain, HostPort address)
      throws IOException, GeneralSecurityException {
    try (SSLSocket socket = new TlsSockets(settings).over(plain, address.host())) {
      return CertificateReader.names(
          (X509Certificate) socket.getSession().getPeerCertificates()[0]);
    }
  }

  private Result hello(HostPort address, Optional<TlsSettings> settings) {
    MongodAccess access = new MongodAccess(Optional.empty(), settings, Optional.empty());
    try (MongoClient client =
        DirectClient.openRemote(MongodAddress.of(address), access, "setkeeper", timeout, timeout)) {
      BsonDocument hello =
          client
              .getDatabase("admin")
              .runCommand(new BsonDocument("hello", new BsonInt32(1)), BsonDocument.class);
      return new Result(
          Replies.text(hello, "msg").equals(Optional.of("isdbgrid"))
              ? Stage.ROUTER
              : Stage.ANSWERED,
          Replies.text(hello, "me").orElse(""),
          Replies.text(hello, "setName").orElse(""));
    }
  }

  private static String cause(Throwable failure) {
    Throwable deeper = failure.getCause();
    return deeper == null
        ? Objects.requireNonNullElse(failure.getMessage(), "no answer")
        : cause(deeper);
  }
}
