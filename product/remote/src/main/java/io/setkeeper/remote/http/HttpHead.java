package io.setkeeper.remote.http;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** The first line and the headers of an HTTP message, as they were sent. */
record HttpHead(String text) {
  private static final int LIMIT = 65_536;
  private static final String END = "\r\n\r\n";

  /** Reads up to the empty line, and no byte of the body. */
  static HttpHead read(InputStream in) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int matched = 0;
    while (matched < END.length()) {
      int next = in.read();
      if (next < 0 || bytes.size() == LIMIT) {
        throw new EOFException("the HTTP message is incomplete");
      }
      bytes.write(next);
      matched = next == END.charAt(matched) ? matched + 1 : next == '\r' ? 1 : 0;
    }
    return new HttpHead(bytes.toString(StandardCharsets.ISO_8859_1));
  }

  String firstLine() {
    return text.lines().findFirst().orElse("");
  }
}
