package io.setkeeper.status.backup.log;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent;
import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.repository.log.OplogEvent.Origin;
import io.setkeeper.repository.log.ShardEvents;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.status.backup.DirectRepositoryReader;
import io.setkeeper.status.backup.StoredCluster;
import io.setkeeper.status.backup.StoredSets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One search of a deployment's oplog. The events of a replica set are passed on as they are found.
 * Shards are searched in parallel, and their events are merged at the end.
 */
public final class BackupLog {
  private static final int SHARDS_AT_ONCE = 8;

  private final List<LogSource> sources;
  private final boolean isSharded;
  private final UndoCommands commands;
  private final EventFilter filter;
  private final List<Coverage> coverage = new ArrayList<>();

  /** The time series that were dropped together most recently. */
  private final List<OplogEvent> timeSeries = new ArrayList<>();

  private long listed;
  private long omitted;

  BackupLog(List<LogSource> sources, boolean isSharded, UndoCommands commands, EventFilter filter) {
    this.sources = sources;
    this.isSharded = isSharded;
    this.commands = commands;
    this.filter = filter;
  }

  /**
   * The log of an existing deployment. A part of a sharded cluster stands for the whole cluster.
   */
  public static BackupLog of(
      MongoDeployment named,
      EventFilter filter,
      Environment environment,
      Consumer<String> warnings) {
    Optional<ShardedCluster> cluster =
        named.select(set -> ShardedCluster.of(named.kube(), set), Optional::of);
    return new BackupLog(
        cluster.map(ShardedCluster::shards).orElseGet(named::replicaSets).stream()
            .<LogSource>map(it -> new PodLogSource(named.open(it), environment, warnings))
            .toList(),
        cluster.isPresent(),
        new UndoCommands(
            cluster.map(ShardedCluster::toString).orElseGet(named::name),
            named.runtime().options(named.namespace()),
            true),
        filter);
  }

  /**
   * The log of a deployment in a repository.
   *
   * @param runtime the user's options that name a sandbox or a Kubernetes cluster, with a space
   *     before each
   * @throws CommandException if several deployments are meant, or none
   */
  public static BackupLog of(
      DirectRepositoryReader repository, StoredSets meant, String runtime, EventFilter filter) {
    Optional<StoredCluster> cluster = meant.cluster();
    List<StoredSet> sets =
        cluster
            .map(it ->
                meant.all().stream()
                    .filter(set -> !set.name().equals(it.backups().config()))
                    .toList())
            .orElseGet(() -> List.of(meant.one()));
    String options =
        " --from %s%s -n %s%s"
            .formatted(
                ShellWord.of(meant.repository()),
                repository.cutoffOption(),
                ShellWord.of(meant.all().getFirst().namespace()),
                runtime);
    String ref = cluster.map(it -> "cluster/" + it.name()).orElseGet(() -> meant.one().name());
    return new BackupLog(
        sets.stream().<LogSource>map(it -> new LogSource.Stored(repository, it)).toList(),
        cluster.isPresent(),
        new UndoCommands(ShellWord.of(ref), options, false),
        filter);
  }

  /** Searches, and passes on the lines for people. */
  public void print(ReportText text, Consumer<String> out) throws InterruptedException {
    search(event -> event.lines(text).forEach(out));
    Instant since = filter.query().since();
    if (listed == 0 && coverage.stream().anyMatch(it -> !it.periodsSince(since).isEmpty())) {
      out.accept(
          "Found no drops, renames, or bursts of %s%s%s."
              .formatted(
                  filter.query().withInserts() ? "writes" : "deletes or updates",
                  filter.collection().map(" in "::concat).orElse(""),
                  errors().isEmpty() ? "" : ", but the search is incomplete"));
    }
    if (omitted > 0) {
      out.accept(
          "Routine bursts that are not listed, such as those of a TTL index: %d. To list them, add --all."
              .formatted(omitted));
    }
    for (Coverage each : coverage) {
      if (each.hasNoArchive()) {
        continue;
      }
      List<String> periods =
          each.periodsSince(since).stream()
              .map(it -> "from %s to %s".formatted(text.words(it.from()), text.words(it.to())))
              .toList();
      out.accept(
          periods.isEmpty()
              ? "No oplog of %s since %s was found. For an earlier time, use --since."
                  .formatted(each.statefulSet(), text.words(since))
              : "Searched the oplog of %s %s."
                  .formatted(each.statefulSet(), String.join(", and ", periods)));
    }
  }

  /** Searches, and returns the result. Times are seconds since 1970. */
  public ObjectNode json() throws InterruptedException {
    ObjectNode json = Json.object();
    ArrayNode events = json.putArray("events");
    search(event -> events.add(event.json()));
    ArrayNode searched = json.put("omitted", omitted).putArray("searched");
    coverage.stream()
        .flatMap(it -> it.periodsSince(filter.query().since()).stream())
        .forEach(it ->
            searched
                .addObject()
                .put("statefulSet", it.statefulSet())
                .put("from", it.from().getEpochSecond())
                .put("to", it.to().getEpochSecond()));
    errors().forEach(json.putArray("errors")::add);
    return json;
  }

  /** Searches, and returns the events. */
  public List<OplogEvent> events() throws InterruptedException {
    List<OplogEvent> events = new ArrayList<>();
    search(it -> events.add(it.event()));
    return events;
  }

  /** After the search, the parts of the oplog that could not be read. */
  public List<String> errors() {
    return coverage.stream().flatMap(it -> it.errors().stream()).toList();
  }

  private void search(Consumer<EventText> out) throws InterruptedException {
    if (isSharded) {
      ShardEvents.merge(searchShards(), filter.query().minimum()).forEach(it -> found(it, out));
    } else {
      coverage.add(new Coverage(sources.getFirst().name(), it -> found(it, out)));
      sources.getFirst().search(filter.query(), coverage.getFirst());
    }
  }

  private List<OplogEvent> searchShards() throws InterruptedException {
    try (ExecutorService threads =
        Executors.newFixedThreadPool(SHARDS_AT_ONCE, Thread.ofVirtual().factory())) {
      List<Future<List<OplogEvent>>> searches = new ArrayList<>();
      for (LogSource shard : sources) {
        List<OplogEvent> events = new ArrayList<>();
        Coverage its = new Coverage(shard.name(), events::add);
        coverage.add(its);
        searches.add(
            threads.submit(() -> {
              shard.search(filter.query(), its);
              return events;
            }));
      }
      try {
        List<OplogEvent> all = new ArrayList<>();
        for (Future<List<OplogEvent>> search : searches) {
          all.addAll(search.get());
        }
        return all;
      } catch (ExecutionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
      } finally {
        threads.shutdownNow();
      }
    }
  }

  private void found(OplogEvent event, Consumer<EventText> out) {
    if (!filter.matches(event)) {
      return;
    }
    if (event.origin() == Origin.ROUTINE && !filter.withRoutine()) {
      omitted++;
      return;
    }
    timeSeries.removeIf(it -> !it.before().equals(event.before()));
    if (event.type() == EventType.DROP_TIME_SERIES) {
      timeSeries.add(event);
    }
    boolean isDatabase = event.type() == EventType.DROP_DATABASE;
    String namespace = filter.collection().filter(_ -> isDatabase).orElse(event.namespace());
    List<String> excluded =
        timeSeries.stream().filter(_ -> isDatabase).map(OplogEvent::namespace).toList();
    if (!excluded.contains(namespace)) {
      listed++;
      // A shard may have been added later. The restore checks those of the target time.
      boolean isCovered = coverage.stream().anyMatch(it -> it.canRestoreBefore(event));
      Optional<EventId> id =
          EventId.of(event, namespace, filter.query().minimum())
              .filter(_ -> EventText.isPrintable(namespace));
      out.accept(
          new EventText(event, id, Optional.of(commands.of(event, id)).filter(_ -> isCovered)));
    }
  }
}
