package io.setkeeper.status.overview;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.ClusterSet;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.ClusterWarnings;
import io.setkeeper.status.Routing;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.overview.SetSummary.Health;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A sharded cluster in a list of many. Pure.
 *
 * @param routing empty if its routers have not been asked
 * @param failure why they could not be asked
 * @param sets any sets; it keeps its own
 */
public record ClusterSummary(
    ShardedCluster cluster,
    Optional<Routing> routing,
    Optional<CommandException> failure,
    List<SetSummary> sets) {
  private record Verdict(Health health, String reason) {}

  public ClusterSummary {
    sets = sets.stream().filter(it -> cluster.has(it.set())).toList();
  }

  public Health health() {
    return verdict().health();
  }

  /** Why it is not healthy, or why that is not known; empty if it is healthy or not read yet. */
  public String reason() {
    return verdict().reason();
  }

  /**
   * What keeps the caller from a set, such as missing credentials, also keeps it from the routers.
   */
  private Verdict verdict() {
    if (replicas() == 0) {
      return new Verdict(Health.UNHEALTHY, "it is stopped");
    }
    return ofSets(Health.UNHEALTHY)
        .or(() -> ofSets(Health.UNKNOWN))
        .or(() -> failure.map(it -> new Verdict(Health.UNKNOWN, it.what())))
        .or(() -> routing.flatMap(Routing::obstacle).map(it -> new Verdict(Health.UNHEALTHY, it)))
        .orElseGet(() -> new Verdict(routing.isPresent() ? Health.HEALTHY : Health.UNKNOWN, ""));
  }

  private Optional<Verdict> ofSets(Health health) {
    String words = health == Health.UNHEALTHY ? " is not healthy" : " can't be read";
    return sets.stream()
        .filter(it -> needs(it) && it.health() == health)
        .findFirst()
        .map(it -> new Verdict(health, it.reason().isEmpty() ? "" : it.set().name() + words));
  }

  /** The status that its routers and sets show together; empty if its health is not known. */
  Optional<ClusterStatus> status(Instant now) {
    List<ClusterSet> read = sets.stream().flatMap(it -> asPart(it).stream()).toList();
    return routing
        .filter(_ -> health() != Health.UNKNOWN)
        .map(it -> new ClusterStatus(now, it, read, Optional.empty(), Optional.empty(), List.of()));
  }

  private Optional<ClusterSet> asPart(SetSummary summary) {
    return cluster
        .part(summary.set().name())
        .flatMap(part -> summary.state().map(it -> new ClusterSet(summary.set(), part.role(), it)));
  }

  boolean needs(SetSummary set) {
    return routing.map(it -> it.needs(set.set().name())).orElse(true);
  }

  /** The number of the wanted pods, with the routers. */
  public int replicas() {
    return cluster.parts().stream().mapToInt(it -> it.set().replicas()).sum();
  }

  public int ready() {
    return cluster.parts().stream()
        .mapToInt(it -> Fields.number(it.statefulSet(), 0, "status", "readyReplicas"))
        .sum();
  }

  /** The warning about an unsafe or unsupported version of its mongods or routers. */
  public Optional<Diagnostic> versionWarning() {
    List<SetStatus> read =
        sets.stream()
            .filter(this::needs)
            .flatMap(it -> it.state().stream())
            .map(StatusSnapshot::status)
            .toList();
    return routing.flatMap(it -> ClusterWarnings.version(it, read));
  }

  /** The versions of its mongods and routers. */
  public List<String> versions() {
    return Stream.concat(
            sets.stream().filter(this::needs).flatMap(it -> it.versions().stream()),
            routing.stream()
                .flatMap(it -> it.routers().stream())
                .flatMap(it -> it.version().stream()))
        .distinct()
        .sorted()
        .toList();
  }
}
