package io.setkeeper.core.state;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The role of a site: one of two StatefulSets that share a replica set. Each member has its site's
 * role as a tag, because the config is the only state that both sites can read and update.
 */
public enum SiteRole {
  /** The site that has the votes and the primary, or is taking them over. */
  ACTIVE,
  /** The site that replicates without votes, or is giving them up. */
  STANDBY;

  public static final String TAG = "setkeeper-site";

  /** The tag with the highest {@code _id} that a removed member of either site had. */
  public static final String HIGHEST_ID_TAG = "setkeeper-highest-id";

  /**
   * The tag with the last oplog entry before the latest promotion: {@code term/seconds/increment}.
   */
  public static final String PROMOTED_AT_TAG = "setkeeper-promoted-at";

  public static final Set<String> TAGS = Set.of(TAG, HIGHEST_ID_TAG, PROMOTED_AT_TAG);

  private final String text = name().toLowerCase(Locale.ROOT);

  /** The value of the tag. */
  public String text() {
    return text;
  }

  public boolean includes(Member member) {
    return text.equals(member.tags().get(TAG));
  }

  /** The member with this role. MongoDB allows no tags on an arbiter. */
  public Member assign(Member member) {
    return member.arbiterOnly() ? member : member.withTag(TAG, text);
  }

  /** The member without the tags of a site. */
  public static Member clear(Member member) {
    Map<String, String> tags = new HashMap<>(member.tags());
    tags.keySet().removeAll(TAGS);
    return member.withTags(tags);
  }

  /** Whether any member has a role. */
  public static boolean isUsedIn(ReplicaSetConfig config) {
    for (Member member : config.members()) {
      if (ACTIVE.includes(member) || STANDBY.includes(member)) {
        return true;
      }
    }
    return false;
  }
}
