package io.setkeeper.undo;

import io.setkeeper.core.state.MarkText;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.LogQuery;
import io.setkeeper.repository.log.OplogEvent;
import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.status.backup.log.BackupLog;
import io.setkeeper.status.backup.log.EventFilter;
import io.setkeeper.status.history.OperationHistory;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bson.BsonDocument;

/**
 * The undo of an event that is no burst of writes, such as a drop. Other commands do most of them.
 *
 * @param timeSeries those of a dropped database, which {@code restore --collection} would refuse
 */
public record OtherUndo(OplogEvent event, String namespace, List<String> timeSeries) {
  /** The types whose undo needs more than the event's name. */
  private static final Set<EventType> SEARCHED =
      Set.of(EventType.DROP_DATABASE, EventType.DROP_INDEX, EventType.DELETE);

  /**
   * Finds an event, for some types by a search of the oplog.
   *
   * @throws CommandException if there is none
   */
  public static OtherUndo of(MongoDeployment deployment, EventId id, Consumer<String> warnings)
      throws InterruptedException {
    String namespace = id.collection().toString();
    if (!SEARCHED.contains(id.type())) {
      return new OtherUndo(id.event(), namespace, List.of());
    }
    EventFilter filter =
        new EventFilter(new LogQuery(id.event().time(), 1), Optional.of(namespace), true);
    BackupLog log = BackupLog.of(deployment, filter, deployment.environment(), warnings);
    List<OplogEvent> same =
        log.events().stream().filter(it -> it.first().equals(id.first())).toList();
    List<String> timeSeries =
        same.stream()
            .filter(it -> it.type() == EventType.DROP_TIME_SERIES)
            .map(OplogEvent::namespace)
            .toList();
    log.errors().forEach(it -> warnings.accept("Warning: " + it));
    return same.stream()
        .filter(it -> it.type() == id.type())
        .findFirst()
        .map(it -> new OtherUndo(it, namespace, timeSeries))
        .orElseThrow(() ->
            new CommandException(
                "The oplog of %s has no event %s".formatted(deployment.ref(), id),
                "Copy the command that setkeeper backup log prints"));
  }

  /**
   * The commands to run, without the deployment and its place; none for an index that {@link
   * #createIndex} brings back.
   */
  public List<List<String>> commands() {
    if (event.detail().equals(OplogEvent.CAPPED)) {
      return List.of(beside());
    }
    List<String> read = List.of("at", event.before().argument());
    return switch (event.type()) {
      // A client has usually created the collection again, and --missing works in either case.
      // The files come last, so that no client finds one without its chunks.
      case DROP, DROP_DATABASE, DROP_VIEW, RENAME, DELETE ->
          Stream.concat(Stream.of(namespace), event.gridFsFiles().stream())
              .map(this::missing)
              .toList();
      case UPDATE, REPLACE -> List.of(beside());
      case DROP_INDEX ->
          event.collection().startsWith("system.") || !index().containsKey("key")
              ? List.of(read)
              : List.of();
      case DROP_TIME_SERIES, DELETE_BUCKETS, INSERT, COORDINATOR -> List.of(read);
    };
  }

  private List<String> missing(String collection) {
    List<String> words = restore(collection);
    words.add("--missing");
    timeSeries.forEach(it -> words.addAll(List.of("--exclude", it)));
    return words;
  }

  private List<String> beside() {
    List<String> words = restore(namespace);
    words.addAll(List.of("--as", namespace + "_before_" + event.time().getEpochSecond()));
    return words;
  }

  private List<String> restore(String collection) {
    return new ArrayList<>(
        List.of("restore", "--collection", collection, "--to", event.before().argument()));
  }

  private BsonDocument index() {
    return BsonDocument.parse(event.detail());
  }

  /** Builds the dropped index. A restore would also bring back the documents deleted since. */
  public void createIndex(MongoDeployment deployment, boolean isDryRun, Consumer<String> out)
      throws InterruptedException {
    UndoRun.admit(deployment);
    String what =
        MarkText.line(
            "the index %s of %s".formatted(index().getString("name").getValue(), namespace));
    out.accept((isDryRun ? "Would build " : "Building ") + what);
    if (isDryRun) {
      return;
    }
    CollectionName name = new CollectionName(event.database(), event.collection());
    try (Connections connections = new Connections(deployment, out)) {
      var _ =
          connections.run(() -> {
            connections.servers().buildIndexes(name, List.of(index()));
            return name;
          });
    }
    out.accept("Built " + what);
    OperationHistory.of(deployment, InstantSource.system())
        .addOrWarn(RestoreState.newId(), "Undo ended", "built " + what)
        .ifPresent(out);
  }
}
