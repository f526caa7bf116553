package io.setkeeper.restore.repository;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.report.HistoryChoice;
import io.setkeeper.repository.report.ReplicaSetLineage;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.status.backup.Receipts;
import io.setkeeper.status.backup.StoredCluster;
import io.setkeeper.status.backup.StoredListing;
import io.setkeeper.status.backup.StoredSets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What {@code --from} restores.
 *
 * <p>In an isolated repository, no snapshot may take the place of one that arrived earlier. So the
 * choice is made among what each set had when the target became restorable, and the pods get a
 * cutoff that hides the rest.
 *
 * @param sets a replica set; or the config servers of a cluster, and then its shards of that second
 * @param second one that the repository has of all of them
 * @param receivedBefore the pods' cutoff; present if the repository is an isolated one
 */
public record StoredChoice(
    List<StoredSet> sets,
    Optional<ClusterBackups> cluster,
    long second,
    Optional<Long> receivedBefore) {
  /**
   * Chooses the backups, and says what the user must know of them.
   *
   * @param select keeps the StatefulSets that the user means
   * @throws CommandException if it lacks the StatefulSet, the cluster or the second
   */
  public static StoredChoice read(
      StoredListing listing,
      UnaryOperator<StoredSets> select,
      RestoreRequest request,
      ReportText text,
      Consumer<String> notes)
      throws InterruptedException {
    RestoreTarget target = request.to();
    StoredSets all = listing.sets(target.second());
    all.isolated()
        .filter(it -> it.receivedBefore().isEmpty())
        .flatMap(it -> it.suspicion(text))
        .ifPresent(it -> notes.accept(warning(it, target)));
    StoredChoice choice = of(select.apply(all), target, text);
    if (target instanceof RestoreTarget.Latest) {
      whichSet(choice.sets.getFirst(), request.readOnly(), text).ifPresent(notes);
      if (all.isolated().isPresent()) {
        choice =
            of(
                select.apply(listing.sets(Optional.of(Instant.ofEpochSecond(choice.second)))),
                target,
                text);
      }
    }
    return all.isolated().map(choice::withCutoff).orElse(choice);
  }

  private static String warning(String suspicion, RestoreTarget target) {
    if (target instanceof RestoreTarget.Latest) {
      throw new CommandException(
          "The latest backups may be forged. " + suspicion,
          "Add --received-before TIME, with a time before the intruder arrived. To choose it: setkeeper backup list --from REPOSITORY");
    }
    return "Warning: %s\nThe intruder may have arrived earlier. To ignore all that was received since then, add --received-before TIME"
        .formatted(suspicion);
  }

  /** A forged cluster could name a real replica set as its shard, and so bring its own pods. */
  private StoredChoice withCutoff(Receipts receipts) {
    LongSummaryStatistics cutoffs =
        sets.stream().mapToLong(it -> receipts.cutoffFor(it.of(), second)).summaryStatistics();
    StoredSet config = sets.getFirst();
    if (cluster.isPresent()
        && receipts.all().before(cutoffs.getMin(), config.of()).topologies().isEmpty()) {
      throw new CommandException(
          "The list of shards in %s may be forged: it arrived after a shard's backup of the target time"
              .formatted(config.of()),
          "Add --received-before TIME, with a time before the intruder arrived; or name the replica set: statefulset/NAME");
    }
    return new StoredChoice(sets, cluster, second, Optional.of(cutoffs.getMax()));
  }

  /** The recovery windows. */
  List<Window> windows() {
    return cluster.map(ClusterBackups::windows).orElseGet(sets.getFirst().backups()::clearWindows);
  }

  /** Says of which replica set the latest second is, or refuses to choose. */
  private static Optional<String> whichSet(StoredSet stored, boolean isToRead, ReportText text) {
    Optional<ReplicaSetLineage> sets = ReplicaSetLineage.of(stored.backups().restorable());
    if (sets.isPresent() && sets.get().isYoung(text.now())) {
      throw new CommandException(sets.get().problem(text), sets.get().choice(text, isToRead));
    }
    return sets.map(it -> it.note(text, isToRead));
  }

  private static StoredChoice of(StoredSets meant, RestoreTarget target, ReportText text) {
    Optional<ClusterBackups> cluster = meant.cluster().map(StoredCluster::backups);
    target.bound().ifPresent(it -> requireOneHistory(meant, cluster, it, text));
    if (cluster.isPresent()) {
      return ofCluster(meant, cluster.get(), target, text);
    }

    StoredSet stored =
        target.bound().flatMap(Limit::set).map(meant.one()::only).orElse(meant.one());
    List<Window> windows = stored.backups().clearWindows();
    Instant second = second("statefulset/" + stored.name(), windows, target);
    if (windows.stream().noneMatch(window -> window.has(second.getEpochSecond()))) {
      throw new CommandException(
          "statefulset/%s can't be restored to %s".formatted(stored.name(), text.words(second)),
          text.instead(windows));
    }
    return new StoredChoice(
        List.of(stored), Optional.empty(), second.getEpochSecond(), Optional.empty());
  }

  private static void requireOneHistory(
      StoredSets meant, Optional<ClusterBackups> cluster, Limit target, ReportText text) {
    Optional<HistoryChoice> doubt =
        HistoryChoice.of(
            target,
            cluster
                .map(ClusterBackups::windows)
                .orElseGet(() -> meant.one().backups().clearWindows()),
            meant.all().stream().flatMap(it -> it.backups().unclear().stream()).toList(),
            cluster.isPresent(),
            text);
    if (doubt.isPresent()) {
      throw new CommandException(doubt.get().problem(), doubt.get().choice());
    }
  }

  private static StoredChoice ofCluster(
      StoredSets meant, ClusterBackups cluster, RestoreTarget target, ReportText text) {
    Instant at = second("cluster/" + cluster.topology().cluster(), cluster.windows(), target);
    long second = at.getEpochSecond();
    if (cluster.obstacle(second).isPresent()) {
      throw new CommandException(cluster.refusal(at, text), cluster.instead(at, text));
    }
    StoredSets single = new StoredSets(meant.repository(), meant.all());
    return new StoredChoice(
        Stream.concat(
                Stream.of(cluster.config()),
                cluster.topology().shardsAt(second).stream().map(Topology.Shard::statefulSet))
            .distinct()
            .map(name -> single.only(Optional.empty(), Optional.of(name)).one())
            .toList(),
        Optional.of(cluster),
        second,
        Optional.empty());
  }

  private static Instant second(String what, List<Window> windows, RestoreTarget target) {
    if (windows.isEmpty()) {
      throw new CommandException(
          "The repository has no complete backup of " + what,
          "See what it has: setkeeper backup list --from REPOSITORY");
    }
    return target.second().orElse(Instant.ofEpochSecond(windows.getLast().to()));
  }

  /**
   * The set whose base backup has the oldest featureCompatibilityVersion, and so limits the
   * release.
   */
  StoredSet oldest() {
    return sets.stream()
        .filter(it -> features(it).isPresent())
        .min(Comparator.comparing(it -> features(it).orElseThrow()))
        .orElse(sets.getFirst());
  }

  private Optional<MongoVersion> features(StoredSet set) {
    return set.copyFor(second).flatMap(BaseBackup::features);
  }
}
