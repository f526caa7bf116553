package io.setkeeper.mongodb.tls;

import io.setkeeper.core.state.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.bson.RawBsonDocument;

/**
 * A probe of whether a running server and a peer with given files accept each other. No command
 * reports which CAs a server has loaded, so it connects as that peer would. It sends no
 * credentials.
 */
public final class TrustProbe {
  private static final int TIMEOUT_MILLIS = 5_000;
  private static final int OP_MSG = 2013;

  /** The message header, the flags, and the kind of the section. */
  private static final int PREFIX_BYTES = 21;

  private TrustProbe() {}

  /** Whether both sides accept the other's certificate. False if the server does not answer. */
  public static boolean connects(HostPort server, TlsFiles peer) {
    try (Socket plain = new Socket()) {
      SSLContext context = TlsContext.inMemory(peer);
      plain.connect(new InetSocketAddress(server.host(), server.port()), TIMEOUT_MILLIS);
      plain.setSoTimeout(TIMEOUT_MILLIS);
      try (SSLSocket socket =
          (SSLSocket)
              context.getSocketFactory().createSocket(plain, server.host(), server.port(), true)) {
        // In TLS 1.3, only a reply shows that the server has accepted the client's certificate.
        socket.getOutputStream().write(ping());
        // The JDK sends no certificate of a CA that the server does not list.
        return socket.getInputStream().read() >= 0
            && socket.getSession().getLocalCertificates() != null;
      }
    } catch (IOException | GeneralSecurityException e) {
      return false;
    }
  }

  private static byte[] ping() {
    ByteBuffer command = RawBsonDocument.parse("{ping: 1, $db: 'admin'}").getByteBuffer().asNIO();
    byte[] message = new byte[PREFIX_BYTES + command.remaining()];
    ByteBuffer out = ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN);
    out.putInt(message.length).putInt(1).putInt(0).putInt(OP_MSG);
    out.position(PREFIX_BYTES).put(command);
    return message;
  }
}
