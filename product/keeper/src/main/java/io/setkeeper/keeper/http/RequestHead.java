package io.setkeeper.keeper.http;

import java.net.ProtocolException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalInt;

/**
 * What the sidecar needs of the request line and the headers of an HTTP/1 request. Pure.
 *
 * @param path decoded, and without the query
 * @param bodyLength in bytes; empty if the body comes in chunks
 * @param namesKubelet whether the User-Agent is that of a kubelet's probe or hook. Anybody can send
 *     it
 */
record RequestHead(String method, String path, OptionalInt bodyLength, boolean namesKubelet) {
  private static final String CRLF = "\r\n";
  private static final String CONTENT_LENGTH = CRLF + "content-length:";
  private static final String TRANSFER_ENCODING = CRLF + "transfer-encoding:";
  private static final String KUBELET = CRLF + "user-agent: kube-";

  /**
   * Parses a request up to and including its empty line.
   *
   * @throws ProtocolException if it is malformed
   */
  static RequestHead parse(String text) throws ProtocolException {
    String[] line = text.substring(0, text.indexOf(CRLF)).split(" ", -1);
    if (line.length != 3 || !line[2].startsWith("HTTP/1.")) {
      throw new ProtocolException("the request does not begin like GET /healthz HTTP/1.1");
    }
    String headers = text.toLowerCase(Locale.ROOT);
    return new RequestHead(
        line[0], pathOf(line[1]), bodyLengthOf(headers), headers.contains(KUBELET));
  }

  boolean hasBody() {
    return bodyLength.isEmpty() || bodyLength.getAsInt() > 0;
  }

  private static String pathOf(String target) throws ProtocolException {
    try {
      return Objects.requireNonNullElse(new URI(target).getPath(), "");
    } catch (URISyntaxException e) {
      throw new ProtocolException("the path is invalid: " + e.getReason());
    }
  }

  private static OptionalInt bodyLengthOf(String headers) throws ProtocolException {
    if (headers.contains(TRANSFER_ENCODING)) {
      return OptionalInt.empty();
    }
    int at = headers.indexOf(CONTENT_LENGTH);
    if (at < 0) {
      return OptionalInt.of(0);
    }
    int from = at + CONTENT_LENGTH.length();
    String value = headers.substring(from, headers.indexOf(CRLF, from)).strip();
    if (!value.matches("[0-9]{1,9}") || headers.lastIndexOf(CONTENT_LENGTH) != at) {
      throw new ProtocolException("Content-Length must be one number of at most nine digits");
    }
    return OptionalInt.of(Integer.parseInt(value));
  }
}
