package io.setkeeper.standin.store;

import de.bwaldvogel.mongo.bson.ObjectId;
import java.nio.ByteBuffer;
import java.time.Instant;

/** Creates ObjectIds as mongod and the drivers do. */
public final class ObjectIds {

  private ObjectIds() {}

  /**
   * A new id. It begins with the current time in seconds, so ids sort by creation time. Those of
   * {@code new ObjectId()} begin with arbitrary bytes.
   */
  public static ObjectId create() {
    byte[] bytes = new ObjectId().toByteArray().clone();
    int seconds = (int) Instant.now().getEpochSecond();
    ByteBuffer.wrap(bytes).putInt(seconds);
    return new ObjectId(bytes);
  }
}
