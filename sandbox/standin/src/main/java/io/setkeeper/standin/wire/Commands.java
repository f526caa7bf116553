package io.setkeeper.standin.wire;

import de.bwaldvogel.mongo.bson.Document;

/** The handler for the commands of all connections. */
public interface Commands {
  /**
   * Returns the reply, which may be an error. An awaitable hello may block for up to its {@code
   * maxAwaitTimeMS}. Called on the connection's own thread.
   */
  Document answer(Request request) throws InterruptedException;
}
