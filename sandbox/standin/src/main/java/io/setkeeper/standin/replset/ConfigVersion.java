package io.setkeeper.standin.replset;

/**
 * The version of a config, which determines which of two configs is newer. The term of the primary
 * that made the config counts first, then its version number.
 *
 * @param term -1 if the config has none, which is so after a forced reconfig; then only the version
 *     numbers are compared, as in mongod
 */
public record ConfigVersion(int version, long term) implements Comparable<ConfigVersion> {

  /** The term of a config that has none. */
  public static final long NO_TERM = -1;

  @Override
  public int compareTo(ConfigVersion other) {
    boolean bothHaveTerms = term != NO_TERM && other.term != NO_TERM;
    int byTerm = bothHaveTerms ? Long.compare(term, other.term) : 0;
    return byTerm != 0 ? byTerm : Integer.compare(version, other.version);
  }

  @Override
  public String toString() {
    return "{version: " + version + ", term: " + term + "}";
  }
}
