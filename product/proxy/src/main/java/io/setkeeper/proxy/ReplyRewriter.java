package io.setkeeper.proxy;

import java.util.Set;
import java.util.function.UnaryOperator;
import org.bson.BsonArray;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The rewriter for replies. It replaces the members' addresses in replies to hello with the
 * addresses of their proxies.
 *
 * @param outside maps an address of the config to the one that a client outside the cluster can
 *     use, or to itself if there is none
 */
record ReplyRewriter(PendingHellos exchanges, UnaryOperator<String> outside)
    implements MessageRewriter {
  private static final Set<String> ADDRESSES =
      Set.of("hosts", "passives", "arbiters", "primary", "me");

  @Override
  public boolean wants(MessageHeader header) {
    return header.length() <= LARGEST_EDITED
        && (header.opCode() == MessageHeader.OP_MSG || header.opCode() == MessageHeader.OP_REPLY)
        && exchanges.awaits(header.responseTo());
  }

  @Override
  public Message edit(Message message) {
    exchanges.replied(message.header(), message.moreToCome());
    return message.edit(elements -> elements.stream().map(this::edit).toList());
  }

  private BsonElement edit(BsonElement element) {
    if (!ADDRESSES.contains(element.name())) {
      return element;
    }
    BsonValue value = element.value();
    BsonValue edited = edit(value);
    return edited.equals(value) ? element : BsonElement.of(element.name(), edited);
  }

  private BsonValue edit(BsonValue value) {
    return switch (value) {
      case BsonString address -> new BsonString(outside.apply(address.getValue()));
      case BsonArray addresses -> new BsonArray(addresses.stream().map(this::edit).toList());
      default -> value;
    };
  }
}
