package io.setkeeper.keeper.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.util.Arrays;

/**
 * One HTTP/1 request and its response. The connection serves no second request, so no byte of a
 * body can be taken for one.
 */
final class Exchange {
  private static final String END_OF_HEAD = "\r\n\r\n";
  private static final int LONGEST_HEAD = 32 * 1024;
  private static final int LONGEST_SILENCE_MILLIS = 30_000;

  private final Socket connection;
  private final InputStream in;
  private final byte[] buffer = new byte[1024];

  /** What has arrived and is not consumed yet, with one character for each byte. */
  private final StringBuilder received = new StringBuilder();

  private boolean isRead;
  private boolean omitsBody;

  Exchange(Socket connection) throws IOException {
    connection.setSoTimeout(LONGEST_SILENCE_MILLIS);
    this.connection = connection;
    this.in = connection.getInputStream();
  }

  /**
   * Reads the request up to its body.
   *
   * @throws ProtocolException if it is malformed or too long
   */
  RequestHead readHead() throws IOException {
    int end = -1;
    while (end < 0) {
      if (received.length() >= LONGEST_HEAD) {
        throw new ProtocolException("the headers have more than %d bytes".formatted(LONGEST_HEAD));
      }
      receive();
      end = received.indexOf(END_OF_HEAD);
    }
    RequestHead head = RequestHead.parse(consume(end + END_OF_HEAD.length()));
    isRead = !head.hasBody();
    omitsBody = head.method().equals("HEAD");
    return head;
  }

  /** Reads a body of this many bytes. */
  String readBody(int length) throws IOException {
    while (received.length() < length) {
      receive();
    }
    isRead = true;
    return new String(consume(length).getBytes(ISO_8859_1), UTF_8);
  }

  void respond(EndpointResponse response) throws IOException {
    byte[] body = response.body().getBytes(UTF_8);
    byte[] head =
        String.join(
                "\r\n",
                "HTTP/1.1 " + response.status() + " " + reason(response.status()),
                "Content-Type: " + response.contentType(),
                "Content-Length: " + body.length,
                "Connection: close" + END_OF_HEAD)
            .getBytes(ISO_8859_1);
    byte[] message = Arrays.copyOf(head, head.length + (omitsBody ? 0 : body.length));
    System.arraycopy(body, 0, message, head.length, message.length - head.length);
    connection.getOutputStream().write(message);
    if (!isRead) {
      // To close with unread bytes would reset the connection, and the client could lose the
      // answer.
      connection.shutdownOutput();
      in.transferTo(OutputStream.nullOutputStream());
    }
  }

  private void receive() throws IOException {
    int count = in.read(buffer);
    if (count < 0) {
      throw new EOFException("the request is incomplete");
    }
    received.append(new String(buffer, 0, count, ISO_8859_1));
  }

  private String consume(int length) {
    String text = received.substring(0, length);
    received.delete(0, length);
    return text;
  }

  private static String reason(int status) {
    return switch (status) {
      case 200 -> "OK";
      case 400 -> "Bad Request";
      case 403 -> "Forbidden";
      case 404 -> "Not Found";
      case 405 -> "Method Not Allowed";
      case 411 -> "Length Required";
      case 500 -> "Internal Server Error";
      case 503 -> "Service Unavailable";
      default -> "";
    };
  }
}
