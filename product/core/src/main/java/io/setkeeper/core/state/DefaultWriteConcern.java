package io.setkeeper.core.state;

import java.util.Optional;

/**
 * The default write concern of a set, as its primary reports it: what a write gets if its client
 * names none.
 *
 * @param source what decides it
 * @param lastErrorDefaults the default in {@code settings.getLastErrorDefaults} of the config, as
 *     JSON; empty if it is the usual {@code {w: 1, wtimeout: 0}}
 */
public record DefaultWriteConcern(Source source, Optional<String> lastErrorDefaults) {
  /** What decides the default write concern. */
  public enum Source {
    /** The number of arbiters in the config. */
    CONFIG,

    /**
     * No config: somebody has set it with {@code setDefaultRWConcern}, or the server is older than
     * 5.0, where it is {@code w: 1} whatever the config is.
     */
    FIXED,

    /** Not known here. The mongod finds out, and refuses a config that would weaken it. */
    CHECKED_BY_MONGOD,

    /** Not known here, and the mongod does not check it either. */
    UNCHECKED
  }

  /** A default write concern without {@code getLastErrorDefaults}. */
  public static DefaultWriteConcern of(Source source) {
    return new DefaultWriteConcern(source, Optional.empty());
  }
}
