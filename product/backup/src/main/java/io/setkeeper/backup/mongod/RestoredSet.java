package io.setkeeper.backup.mongod;

import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.SiteRole;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonObjectId;
import org.bson.BsonValue;
import org.bson.types.ObjectId;

/**
 * The replica set that restored files will belong to. Every member computes its config from the
 * same input, so all get the same one: {@code {0 | 1 2}}. Only the first member votes, so it
 * becomes primary at once, and the sidecars promote the others when they have caught up. Pure.
 *
 * @param origin identifies the restore, and the replica set whose backups it reads
 * @param hosts the data-bearing members, beginning with the first
 * @param listsAll whether the config must list all of them. Otherwise the sidecars add them.
 * @param above the term and the config version that the set must exceed
 */
public record RestoredSet(
    String origin, List<HostPort> hosts, boolean listsAll, Use use, ConfigVersion above) {
  /** What the set is restored for. */
  public enum Use {
    /** It accepts applications' writes, and {@link #hosts} names all its members. */
    SERVICE,
    /** Its only member never becomes primary. */
    READ_ONLY,
    /** Only this process opens it, so it needs no user. */
    INTERNAL,
    /** It is part of a read-only sharded cluster, or its size is unknown. */
    OTHER
  }

  public RestoredSet {
    hosts = List.copyOf(hosts);
  }

  /**
   * The {@code replicaSetId}. It depends on the last restored entry, so mongod itself keeps members
   * with different data apart.
   */
  public ObjectId id(OpTime last) {
    String text = origin + "/" + last.term() + "/" + last.seconds() + "/" + last.increment();
    String hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    return new ObjectId(hash.replace("-", "").substring(0, 24));
  }

  /**
   * The config.
   *
   * @param old the config in the base backup
   * @param last the last restored entry
   */
  BsonDocument config(BsonDocument old, OpTime last) {
    HostPort first = hosts.getFirst();
    BsonDocument config =
        use == Use.READ_ONLY
            ? SingleMemberConfig.readOnly(old, first)
            : SingleMemberConfig.after(old, first);
    config.put(
        "version",
        new BsonInt64(Math.max(old.getNumber("version").longValue(), above.version()) + 1));
    // The first election has a higher term, so the primary's config replaces every other one.
    config.put("term", new BsonInt64(last.term()));
    config.getDocument("settings").put("replicaSetId", new BsonObjectId(id(last)));
    if (use != Use.READ_ONLY) {
      WriteModes modes = new WriteModes(old);
      // A member that the sidecars add would lack the tags that were set by hand.
      int listed = listsAll || !modes.isEmpty() ? hosts.size() : 1;
      config.put(
          "members",
          new BsonArray(IntStream.range(0, listed).mapToObj(it -> member(it, old)).toList()));
      modes.copyTo(config);
    }
    return config;
  }

  private BsonDocument member(int index, BsonDocument old) {
    int votes = index == 0 ? 1 : 0;
    return SingleMemberConfig.member(hosts.get(index))
        .append("_id", new BsonInt32(index))
        .append("votes", new BsonInt32(votes))
        .append("priority", new BsonDouble(votes))
        .append("tags", tags(hosts.get(index), old));
  }

  /**
   * A restored set has no standby. If both sites have a pod of this name, the voter's tags count.
   */
  private static BsonDocument tags(HostPort host, BsonDocument old) {
    BsonDocument tags =
        old.getArray("members").stream()
            .map(BsonValue::asDocument)
            .filter(
                it -> podOf(HostPort.parse(it.getString("host").getValue())).equals(podOf(host)))
            .max(Comparator.comparingInt(it -> it.getNumber("votes", new BsonInt32(1)).intValue()))
            .map(it -> it.getDocument("tags", new BsonDocument()).clone())
            .orElseGet(BsonDocument::new);
    tags.keySet().removeAll(SiteRole.TAGS);
    return tags;
  }

  /** The name of a member's pod. */
  public static String podOf(HostPort member) {
    return member.host().split("\\.", 2)[0];
  }
}
