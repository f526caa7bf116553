package io.setkeeper.operations.resize;

import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.mongodb.StoredData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The estimate of an initial sync, by which a member gets its data onto a new volume. Pure.
 *
 * @param data what the primary has
 */
record InitialSync(StoredData data) {
  /** A careful figure for a copy over the network that also builds the indexes. */
  private static final long BYTES_A_SECOND = 30L << 20;

  /** The data grows while it is copied, and mongod needs some space to work. */
  private static final double NEEDED = 1.2;

  /** The time for one member. */
  Duration time() {
    return Duration.ofSeconds(data.bytes() / BYTES_A_SECOND).plusSeconds(30);
  }

  /** What keeps a member from getting its data onto a volume of this size. */
  List<String> obstacles(Quantity size) {
    List<String> found = new ArrayList<>();
    if (data.bytes() * NEEDED > size.bytes()) {
      found.add(
          "a member has %s of data, and a new volume of %s leaves too little space beside it: name a larger one"
              .formatted(Quantity.of(data.bytes()), size));
    }
    if (data.oplogWindow().isPositive() && data.oplogWindow().compareTo(time()) < 0) {
      found.add(
          "the oplog covers %s, and a member needs about %s to copy %s: give it a longer oplog first, on every member: db.adminCommand({replSetResizeOplog: 1, size: MEGABYTES})"
              .formatted(
                  Times.words(data.oplogWindow()), Times.words(time()), Quantity.of(data.bytes())));
    }
    return List.copyOf(found);
  }

  /** The estimate for a person. */
  @Override
  public String toString() {
    return "each member copies %s, which takes about %s"
        .formatted(Quantity.of(data.bytes()), Times.words(time()));
  }
}
