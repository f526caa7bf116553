package io.setkeeper.keeper.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;

/**
 * An HTTP response.
 *
 * @param status the HTTP status code
 * @param contentType the type of the body
 */
public record EndpointResponse(int status, String contentType, String body) {
  /** Any status with a line of text. */
  public static EndpointResponse text(int status, String line) {
    return new EndpointResponse(status, "text/plain; charset=utf-8", line + "\n");
  }

  /** 200 with a line of text. */
  public static EndpointResponse ok(String line) {
    return text(200, line);
  }

  /** 400 with a line that says what is wrong with the request. */
  public static EndpointResponse refused(String line) {
    return text(400, line);
  }

  /** 503 with a line that says what is missing. */
  public static EndpointResponse unavailable(String line) {
    return text(503, line);
  }

  /** A response as it is sent. */
  record Encoded(ByteBuffer bytes, int headLength) {
    private static final int SHORT = 1024;

    boolean isLong() {
      return bytes.capacity() > SHORT;
    }

    /** The bytes with a position of their own, for one connection. */
    ByteBuffer message(boolean omitsBody) {
      return bytes.duplicate().limit(omitsBody ? headLength : bytes.capacity());
    }
  }

  Encoded encoded() {
    byte[] content = body.getBytes(UTF_8);
    byte[] head =
        String.join(
                "\r\n",
                "HTTP/1.1 " + status + " " + reason(),
                "Content-Type: " + contentType,
                "Content-Length: " + content.length,
                "Connection: close\r\n\r\n")
            .getBytes(UTF_8);
    return new Encoded(
        ByteBuffer.allocate(head.length + content.length).put(head).put(content).flip(),
        head.length);
  }

  private String reason() {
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
