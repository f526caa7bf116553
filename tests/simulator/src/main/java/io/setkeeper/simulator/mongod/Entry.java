package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;

/**
 * An oplog entry, which also represents the whole oplog that ends with it. All oplogs together are
 * a tree of everything that was ever written, and each oplog is one of its branches. Copying an
 * oplog costs nothing. A search for an entry takes O(log n) jumps (Myers, "An applicative
 * random-access stack", 1983).
 */
public final class Entry {
  /** The empty oplog. */
  public static final Entry NONE = new Entry();

  private final OpTime at;
  private final long write;
  private final MongoVersion features;
  private final int height;
  private final Entry previous;
  private final Entry jump;

  @SuppressWarnings("this-escape")
  private Entry() {
    at = OpTime.NONE;
    write = 0;
    features = Mongods.FIRST_RELEASE;
    height = 0;
    previous = this;
    jump = this;
  }

  private Entry(OpTime at, long write, MongoVersion features, Entry previous) {
    this.at = at;
    this.write = write;
    this.features = features;
    this.previous = previous;
    this.height = previous.height + 1;
    Entry far = previous.jump;
    this.jump = previous.height - far.height == far.height - far.jump.height ? far.jump : previous;
  }

  /** Returns the oplog with one more entry. */
  Entry then(OpTime next, long number) {
    return new Entry(next, number, features, this);
  }

  /** Returns the oplog with one more entry, which sets the FCV. */
  Entry then(OpTime next, MongoVersion version) {
    return new Entry(next, 0, version, this);
  }

  public OpTime at() {
    return at;
  }

  /** The number of the client's write, or 0 for an entry that the primary wrote itself. */
  public long write() {
    return write;
  }

  /** The FCV of the data that this oplog leads to. */
  public MongoVersion features() {
    return features;
  }

  /** The number of entries in the oplog. */
  public int height() {
    return height;
  }

  /** The oplog without its last entry. For the empty oplog, this is the empty oplog. */
  public Entry previous() {
    return previous;
  }

  /** Returns whether this oplog contains an entry. Every oplog contains {@link #NONE}. */
  public boolean holds(Entry entry) {
    return atHeight(entry.height) == entry;
  }

  /** Returns the last entry that both oplogs contain. */
  public Entry common(Entry other) {
    Entry mine = atHeight(Math.min(height, other.height));
    Entry its = other.atHeight(mine.height);
    while (mine != its) {
      boolean jumps = mine.jump != its.jump;
      mine = jumps ? mine.jump : mine.previous;
      its = jumps ? its.jump : its.previous;
    }
    return mine;
  }

  private Entry atHeight(int wanted) {
    Entry entry = this;
    while (entry.height > wanted) {
      entry = entry.jump.height >= wanted ? entry.jump : entry.previous;
    }
    return entry;
  }

  @Override
  public String toString() {
    return "%d.%d in term %d".formatted(at.seconds(), at.increment(), at.term());
  }
}
