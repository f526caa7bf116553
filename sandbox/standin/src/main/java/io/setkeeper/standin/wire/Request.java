package io.setkeeper.standin.wire;

import de.bwaldvogel.mongo.bson.Document;
import io.netty.channel.Channel;

/**
 * A command sent by a client.
 *
 * @param channel the client's connection
 * @param connectionId the connection's number, counted from 1
 * @param database the database that the command is for
 * @param body the command as it was sent, its name first
 * @param streaming whether the client accepts more than one reply (OP_MSG's exhaustAllowed)
 * @param legacy whether it was sent as OP_QUERY
 */
public record Request(
    Channel channel,
    int connectionId,
    String database,
    Document body,
    boolean streaming,
    boolean legacy) {

  /** The command's name, as the client spelled it. */
  public String name() {
    return body.keySet().iterator().next();
  }

  /** Returns the same request with another body, for the next reply of a stream. */
  Request with(Document next) {
    return new Request(channel, connectionId, database, next, streaming, legacy);
  }
}
