package io.setkeeper.proxy;

import io.setkeeper.proxy.ProxyConnection.MessagePump;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A client's connection without sockets. Returns what the proxy makes of requests and replies. */
final class Line {
  private final PendingHellos exchanges = new PendingHellos();
  private final Map<String, String> outside;
  private final List<Integer> chunks;

  Line(Map<String, String> outside) {
    this(outside, List.of(Integer.MAX_VALUE));
  }

  Line(Map<String, String> outside, List<Integer> chunks) {
    this.outside = outside;
    this.chunks = chunks;
  }

  byte[] request(byte[]... messages) throws IOException {
    return pump(new RequestRewriter(exchanges, () -> {}), messages);
  }

  byte[] reply(byte[]... messages) throws IOException {
    return pump(
        new ReplyRewriter(exchanges, address -> outside.getOrDefault(address, address)), messages);
  }

  private byte[] pump(MessageRewriter editor, byte[]... messages) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new MessagePump(new Chunks(Wire.concat(messages), chunks), out, editor).run();
    return out.toByteArray();
  }
}
