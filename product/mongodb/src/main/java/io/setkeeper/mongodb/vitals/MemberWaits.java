package io.setkeeper.mongodb.vitals;

import static io.setkeeper.mongodb.connection.Replies.integer;
import static io.setkeeper.mongodb.connection.Replies.section;

import io.setkeeper.core.vitals.IndexBuild;
import io.setkeeper.mongodb.connection.Replies;
import java.util.List;
import org.bson.BsonDocument;

/**
 * What can make a member's clients wait.
 *
 * @param isThrottled whether flow control limits its writes
 * @param defaultW the number of members in the default write concern; 0 if that is no number
 */
public record MemberWaits(List<IndexBuild> indexBuilds, boolean isThrottled, long defaultW) {
  public static final MemberWaits NONE = new MemberWaits(List.of(), false, 0);

  /**
   * Takes them from a reply to serverStatus. A list of the builds visits every connection, so it is
   * not requested if the counters show that all builds were committed.
   */
  static MemberWaits of(BsonDocument status, IndexBuildCommands builds) {
    BsonDocument counters = section(status, "indexBuilds");
    boolean isIdle =
        integer(counters, "total", -1) == integer(section(counters, "phases"), "commit", 0);
    BsonDocument flow = section(status, "flowControl");
    return new MemberWaits(
        isIdle ? List.of() : builds.list().orElse(List.of()),
        Replies.flag(flow, "enabled") && Replies.flag(flow, "isLagged"),
        integer(section(section(status, "defaultRWConcern"), "defaultWriteConcern"), "w", 0));
  }
}
