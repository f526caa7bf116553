package io.setkeeper.core.state;

import java.util.Locale;

/**
 * A request to change the sites of a replica set, such as {@code switch@17}. It names a config
 * version, so an annotation that is left behind can't undo the other site's later request.
 */
public record SiteRequest(Kind kind, long version) {
  public static final String PATTERN = "(switch|remove)@[0-9]{1,18}";

  /** The requested change. */
  public enum Kind {
    /** Makes this site active, and the other one its standby. */
    SWITCH,
    /** Removes the standby's members from the replica set. Either site may request it. */
    REMOVE
  }

  /** Reads a text that matches {@link #PATTERN}. */
  public static SiteRequest parse(String text) {
    String[] parts = text.split("@", 2);
    return new SiteRequest(
        Kind.valueOf(parts[0].toUpperCase(Locale.ROOT)), Long.parseLong(parts[1]));
  }

  @Override
  public String toString() {
    return kind.name().toLowerCase(Locale.ROOT) + "@" + version;
  }
}
