package io.setkeeper.core.state;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.HashMap;
import java.util.Map;

/**
 * A member of a replica-set config, with the fields that Setkeeper decides on. The adapter that
 * writes the config keeps all other fields.
 *
 * @param id MongoDB's {@code _id}. It is neither the pod's ordinal nor the index in the config.
 * @param votes 0 or 1
 * @param priority 0 to 1000; a member with 0 is never elected
 * @param delaySecs {@code secondaryDelaySecs}; 0 without a delay
 * @param newlyAdded MongoDB 5.0's mark of a voter whose vote does not count yet. It is read from
 *     local.system.replset, and never written.
 * @param horizons its addresses for clients outside, by the name of the horizon
 */
@RecordBuilder
public record Member(
    int id,
    HostPort host,
    int votes,
    double priority,
    boolean hidden,
    long delaySecs,
    boolean arbiterOnly,
    boolean newlyAdded,
    Map<String, String> tags,
    Map<String, HostPort> horizons)
    implements MemberBuilder.With {

  /** The tag that carries the zone of the member's node. */
  public static final String ZONE_TAG = "zone";

  public Member {
    tags = Map.copyOf(tags);
    horizons = Map.copyOf(horizons);
  }

  /** A member without horizons. */
  public Member(
      int id,
      HostPort host,
      int votes,
      double priority,
      boolean hidden,
      long delaySecs,
      boolean arbiterOnly,
      boolean newlyAdded,
      Map<String, String> tags) {
    this(id, host, votes, priority, hidden, delaySecs, arbiterOnly, newlyAdded, tags, Map.of());
  }

  /** A data-bearing member with a vote and priority 1. */
  public static Member voter(int id, HostPort host) {
    return new Member(id, host, 1, 1, false, 0, false, false, Map.of());
  }

  /** A new member: without vote and priority. */
  public static Member newcomer(int id, HostPort host) {
    return new Member(id, host, 0, 0, false, 0, false, false, Map.of());
  }

  /** An arbiter: it votes and has no data. */
  public static Member arbiter(int id, HostPort host) {
    return new Member(id, host, 1, 0, false, 0, true, false, Map.of());
  }

  /** Whether the member's vote counts now. */
  public boolean voting() {
    return votes > 0 && !newlyAdded;
  }

  /** This member with other votes and priority. */
  public Member with(int newVotes, double newPriority) {
    return with().votes(newVotes).priority(newPriority).build();
  }

  /** This member with one more tag. */
  public Member withTag(String name, String value) {
    Map<String, String> all = new HashMap<>(tags);
    all.put(name, value);
    return withTags(all);
  }
}
