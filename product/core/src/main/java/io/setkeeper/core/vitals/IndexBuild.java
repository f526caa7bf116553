package io.setkeeper.core.vitals;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An unfinished index build, as one member reports it.
 *
 * @param indexes the names of its indexes, sorted
 * @param phase in mongod's words, such as {@code scanning collection}; empty before the first one
 * @param percent the progress of that phase
 * @param quorum the commit quorum. Only the member that got the command knows it, until it
 *     restarts: even root may not read {@code config.system.indexBuilds} (measured).
 */
public record IndexBuild(
    String namespace,
    List<String> indexes,
    String phase,
    Optional<Integer> percent,
    Duration age,
    Optional<String> quorum) {
  /** The default commit quorum: all data-bearing voters. */
  public static final String VOTING_MEMBERS = "votingMembers";

  public IndexBuild {
    indexes = indexes.stream().sorted().toList();
  }

  public String database() {
    return namespace.split("\\.", 2)[0];
  }

  public String collection() {
    return namespace.substring(namespace.indexOf('.') + 1);
  }

  /** Whether another member's report is about the same build. */
  public boolean isSameAs(IndexBuild other) {
    return namespace.equals(other.namespace) && indexes.equals(other.indexes);
  }

  /** Whether the member has done its part, and only applies new writes until the commit. */
  public boolean isBuilt() {
    return percent.isEmpty() && (phase.startsWith("draining") || phase.startsWith("waiting"));
  }

  /** Its name for a person, without control characters. */
  public String title() {
    return "%s on %s".formatted(String.join(", ", indexes), namespace).replaceAll("\\p{C}", "?");
  }
}
