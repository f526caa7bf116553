package io.setkeeper.core.state;

import java.util.Comparator;

/**
 * The position of a config among all configs of a set. The term is compared first, then the
 * version. Every reconfig names the one that it is based on, as a compare-and-set.
 *
 * @param term the election term of the primary that wrote it; -1 after a forced reconfig
 * @param version 1 at the initiation, and one more with each reconfig
 */
public record ConfigVersion(long term, long version) {
  /** The order of {@link #isNewerThan}, the oldest first. */
  public static final Comparator<ConfigVersion> OLDEST_FIRST =
      (one, other) -> Boolean.compare(one.isNewerThan(other), other.isNewerThan(one));

  /**
   * Whether a mongod that has {@code other} would install this config. If one of the two has no
   * term, because it was forced, only the versions are compared (source: repl_set_config.h,
   * ConfigVersionAndTerm).
   */
  public boolean isNewerThan(ConfigVersion other) {
    boolean sameTerm = term < 0 || other.term < 0 || term == other.term;
    return sameTerm ? version > other.version : term > other.term;
  }

  @Override
  public String toString() {
    return "(term " + term + ", version " + version + ")";
  }
}
