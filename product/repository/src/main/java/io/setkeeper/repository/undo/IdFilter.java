package io.setkeeper.repository.undo;

import java.util.BitSet;
import org.bson.BsonValue;

/**
 * A set of {@code _id}s in a fixed amount of memory. It also contains a few that were not added.
 */
final class IdFilter {
  private static final int BITS = 27;

  private final BitSet bits = new BitSet(1 << BITS);

  void add(BsonValue id) {
    bits.set(hash(id));
  }

  boolean mayContain(BsonValue id) {
    return bits.get(hash(id));
  }

  /** A number that is not negative, and differs widely for consecutive values. */
  static int hash(BsonValue id) {
    return (int) ((id.hashCode() * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - BITS));
  }
}
