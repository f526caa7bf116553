package io.setkeeper.standin.replset;

import de.bwaldvogel.mongo.bson.Document;
import java.util.Map;
import java.util.Optional;

/**
 * A member of a config, with all of mongod's defaults filled in.
 *
 * @param id its {@code _id}, never negative, unique in the config
 * @param host its "name:port", always with the port
 * @param arbiterOnly whether it votes but holds no data
 * @param newlyAdded whether it is a voter that was added to a running set and gets its vote only
 *     after its initial sync (since 5.0); not shown by replSetGetConfig
 * @param buildIndexes whether it builds secondary indexes
 * @param hidden whether hello omits it
 * @param priority 0 to 1000; a member with priority 0 is never elected
 * @param tags names and values, in order
 * @param secondaryDelaySecs how far it lags behind on purpose, in seconds
 * @param votes 0 or 1, as written in the config; see {@link #votesNow} for whether it votes now
 * @param horizons other names for clients, if any
 */
public record MemberConfig(
    int id,
    String host,
    boolean arbiterOnly,
    boolean newlyAdded,
    boolean buildIndexes,
    boolean hidden,
    double priority,
    Map<String, String> tags,
    long secondaryDelaySecs,
    int votes,
    Optional<Document> horizons) {

  /** Whether it votes now: it has a vote and is not newly added. */
  public boolean votesNow() {
    return votes > 0 && !newlyAdded;
  }

  /** Whether it may become primary. Newly added members may not. */
  public boolean electable() {
    return !arbiterOnly && priority > 0 && !newlyAdded;
  }

  /** Its host name without the port. */
  public String hostName() {
    return host.substring(0, host.lastIndexOf(':'));
  }

  /** Returns the same member with another value of {@code newlyAdded}. */
  MemberConfig withNewlyAdded(boolean value) {
    return new MemberConfig(
        id,
        host,
        arbiterOnly,
        value,
        buildIndexes,
        hidden,
        priority,
        tags,
        secondaryDelaySecs,
        votes,
        horizons);
  }

  /** The document that {@code local.system.replset} stores. */
  Document toStoredDocument() {
    return toDocument(newlyAdded);
  }

  /** The document that replSetGetConfig shows. */
  Document toDocument() {
    return toDocument(false);
  }

  private Document toDocument(boolean showNewlyAdded) {
    Document document =
        new Document("_id", id).append("host", host).append("arbiterOnly", arbiterOnly);
    if (showNewlyAdded) {
      document.append("newlyAdded", true);
    }
    document
        .append("buildIndexes", buildIndexes)
        .append("hidden", hidden)
        .append("priority", priority)
        .append("tags", new Document(tags));
    horizons.ifPresent(names -> document.append("horizons", names.cloneDeeply()));
    return document.append("secondaryDelaySecs", secondaryDelaySecs).append("votes", votes);
  }
}
