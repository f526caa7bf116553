package io.setkeeper.mongodb.backup;

import java.util.List;
import java.util.function.Function;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The shards that a sharded cluster has had, and the seconds in which it was changing. The backup
 * process of its config servers keeps it. Pure.
 *
 * <p>It says what to offer, and which sets to restore. No safety rests on it: a restore compares it
 * with the restored {@code config.shards}.
 *
 * @param cluster the cluster's name
 * @param changes the last {@link BackupReport#MOST}, in order
 */
public record Topology(String cluster, List<Shard> shards, List<Change> changes) {
  /** The last second of what has not ended. */
  public static final long OPEN = 0xFFFF_FFFFL;

  /**
   * A shard.
   *
   * @param set the name of its replica set
   * @param member the seconds in which it belonged to the cluster
   * @param saved the seconds of its backups once it has left. It may have no pod that reports them.
   */
  public record Shard(String set, String statefulSet, Window member, List<Window> saved) {
    /** A shard that has not left. */
    public Shard(String set, String statefulSet, long since) {
      this(set, statefulSet, new Window(since, OPEN), List.of());
    }

    public boolean hasLeft() {
      return member.to() != OPEN;
    }
  }

  /**
   * Seconds that can't be restored.
   *
   * @param what such as "a shard was being added or removed"
   */
  public record Change(Window seconds, String what) {}

  public Topology {
    shards = List.copyOf(shards);
    changes = BackupReport.last(changes);
  }

  /** The shards of a second. */
  public List<Shard> shardsAt(long second) {
    return shards.stream().filter(it -> it.member().has(second)).toList();
  }

  /** Reads what {@link #document} has written. */
  public static Topology read(BsonDocument json) {
    return new Topology(
        json.getString("cluster").getValue(),
        list(
            json,
            "shards",
            it ->
                new Shard(
                    it.getString("set").getValue(),
                    it.getString("statefulSet").getValue(),
                    BackupReport.readWindow(it),
                    list(it, "saved", BackupReport::readWindow))),
        list(
            json,
            "changes",
            it -> new Change(BackupReport.readWindow(it), it.getString("what").getValue())));
  }

  private static <T> List<T> list(BsonDocument json, String field, Function<BsonDocument, T> read) {
    return json.getArray(field).stream().map(BsonValue::asDocument).map(read).toList();
  }

  /** The form in a report and in the repository. */
  public BsonDocument document() {
    return new BsonDocument("cluster", new BsonString(cluster))
        .append(
            "shards",
            array(
                shards,
                it ->
                    BackupReport.document(it.member())
                        .append("set", new BsonString(it.set()))
                        .append("statefulSet", new BsonString(it.statefulSet()))
                        .append("saved", array(it.saved(), BackupReport::document))))
        .append(
            "changes",
            array(
                changes,
                it ->
                    BackupReport.document(it.seconds()).append("what", new BsonString(it.what()))));
  }

  private static <T> BsonArray array(List<T> all, Function<T, BsonDocument> write) {
    return new BsonArray(all.stream().map(write).toList());
  }
}
