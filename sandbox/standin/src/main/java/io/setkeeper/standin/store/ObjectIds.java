package io.setkeeper.standin.store;

import de.bwaldvogel.mongo.bson.ObjectId;
import java.time.Instant;

/** Creates ObjectIds as mongod and the drivers do. */
public final class ObjectIds {
  private static final int TIME_BYTES = 4;

  private ObjectIds() {}

  /**
   * A new id. It begins with the current time in seconds, so ids sort by creation time. Those of
   * {@code new ObjectId()} begin with arbitrary bytes.
   */
  public static ObjectId create() {
    byte[] bytes = new ObjectId().toByteArray().clone();
    int seconds = (int) Instant.now().getEpochSecond();
    for (int i = 0; i < TIME_BYTES; i++) {
      bytes[i] = (byte) (seconds >> (Byte.SIZE * (TIME_BYTES - 1 - i)));
    }
    return new ObjectId(bytes);
  }
}
