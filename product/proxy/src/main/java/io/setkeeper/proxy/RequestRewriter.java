package io.setkeeper.proxy;

import java.util.Set;

/**
 * The rewriter for requests. It records the client's hello requests and removes {@code compression}
 * from them.
 *
 * @param onRequest runs for each header
 */
record RequestRewriter(PendingHellos exchanges, Runnable onRequest) implements MessageRewriter {
  /** All names under which mongod accepts the command. */
  private static final Set<String> HELLO = Set.of("hello", "isMaster", "ismaster");

  private static final String COMPRESSION = "compression";

  @Override
  public boolean wants(MessageHeader header) {
    onRequest.run();
    boolean wanted =
        header.length() <= LARGEST_EDITED
            && (header.opCode() == MessageHeader.OP_MSG
                || header.opCode() == MessageHeader.OP_QUERY);
    if (!wanted) {
      exchanges.superseded(header.requestId());
    }
    return wanted;
  }

  @Override
  public Message edit(Message message) {
    int id = message.header().requestId();
    if (message.firstName().filter(HELLO::contains).isEmpty()) {
      exchanges.superseded(id);
      return message;
    }
    if (!message.moreToCome()) {
      exchanges.requested(id);
    }
    // If the client offers no compression, the member negotiates none, and every reply can be read.
    return message.edit(
        elements -> elements.stream().filter(e -> !e.name().equals(COMPRESSION)).toList());
  }
}
