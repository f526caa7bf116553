package io.setkeeper.standin.replset;

import de.bwaldvogel.mongo.bson.BsonTimestamp;
import de.bwaldvogel.mongo.bson.Document;
import java.time.Instant;

/** A position in the oplog: a timestamp and the term of the primary that wrote the entry. */
public record OpTime(BsonTimestamp ts, long term) implements Comparable<OpTime> {

  /** The position before anything was written or received. */
  public static final OpTime NONE = new OpTime(new BsonTimestamp(0L), -1);

  /** The timestamp in whole seconds, as mongod shows it in optimeDate and lastWriteDate. */
  public Instant date() {
    return Instant.ofEpochSecond(Integer.toUnsignedLong(ts.getTime()));
  }

  Document toDocument() {
    return new Document("ts", ts).append("t", term);
  }

  @Override
  public int compareTo(OpTime other) {
    int byTerm = Long.compare(term, other.term);
    return byTerm != 0 ? byTerm : Long.compareUnsigned(ts.getValue(), other.ts.getValue());
  }
}
