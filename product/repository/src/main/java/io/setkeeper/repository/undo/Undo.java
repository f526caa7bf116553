package io.setkeeper.repository.undo;

import com.mongodb.MongoException;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.collection.CollectionInfo;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.LiveDeployment;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.system.ProgressLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;

/**
 * The undo of an event in the running deployment. It reads the oplog up to the present, decides on
 * a batch of documents, writes, and repeats that until nothing is left.
 *
 * <p>Why no later write is lost: the {@link DocumentVerdict} knows every write up to the batch,
 * also one that has restored the wrong value, and the {@link Statement} has a condition for those
 * that follow. If that fails, the oplog shows why, and the next verdict has only the other paths.
 *
 * <p>The document of a GridFS file is inserted after its chunks, and deleted before them, so no
 * client finds an incomplete file.
 */
public final class Undo implements AutoCloseable {
  private static final long PART_BYTES = 48L << 20;

  private static final Duration RETRY_DELAY = Duration.ofMillis(500);
  private static final int BATCH = 1_000;
  private static final int BATCH_BYTES = 4 << 20;
  private static final int LARGEST_STATEMENT = 16 << 20;

  private static final Map<Integer, Conflict.Cause> CAUSES =
      Map.of(11000, Conflict.Cause.UNIQUE_INDEX, 121, Conflict.Cause.VALIDATOR);

  private final EventId event;
  private final Evidence evidence;
  private final UndoScope scope;
  private final LiveDeployment live;
  private final ProgressLines progress;
  private final SequencedMap<String, Histories> histories = new LinkedHashMap<>();
  private final Map<String, String> uuids = new HashMap<>();
  private final List<OplogFollower> oplogs = new ArrayList<>();
  private final HeldFiles held;
  private final NavigableSet<BsonTimestamp> ownSpan = new TreeSet<>();
  private long written;
  private boolean hasRejections;

  /**
   * Creates an undo that has read nothing yet.
   *
   * @param live the primary or the routers
   */
  public Undo(
      EventId event,
      Evidence evidence,
      UndoScope scope,
      LiveDeployment live,
      Consumer<String> out) {
    this.event = event;
    this.evidence = evidence;
    this.scope = scope;
    this.live = live;
    this.held = new HeldFiles(event);
    this.progress = new ProgressLines(out);
  }

  /**
   * Reads the evidence and the writes since, and counts. It writes nothing.
   *
   * @param sources the oplog of each replica set that has data
   * @return a tally for each collection that the event has changed
   * @throws PastUnavailable if an oplog does not continue the evidence
   */
  public List<Tally> plan(List<LiveOplog> sources) throws IOException, InterruptedException {
    long bytes = Files.size(evidence.writes());

    for (CollectionName it : GridFs.collections(event)) {
      int parts = (int) (bytes / PART_BYTES) + 1;
      histories.put(it.collection(), new Histories(it, evidence.directory(), parts));
    }
    WriteFile.read(
        evidence.writes(),
        write -> {
          historiesOf(write).add(write);
          if (write.isAccident()) {
            uuids.put(write.collection(), write.uuid());
          }
        });
    for (LiveOplog source : sources) {
      Optional<BsonTimestamp> known = Optional.ofNullable(evidence.positions().get(source.name()));
      oplogs.add(
          new OplogFollower(source, event.first(), known, it -> historiesOf(it).addNewer(it)));
    }
    catchUp();
    List<Tally> tallies = new ArrayList<>();
    for (Histories each : changed()) {
      var _ = current(each);
      Tally tally = new Tally(each.collection());
      forEachBatch(
          each,
          batch -> {
            for (Reversal document : batch) {
              boolean isHeld = held.has(each, document);
              count(
                  each,
                  document,
                  isHeld ? document.result(Conflict.Cause.GRIDFS_FILE) : document.verdicts(),
                  tally);
            }
            progress.tell(
                () -> "%s: checked %d documents".formatted(each.collection(), tally.documents()));
          });
      tallies.add(tally);
    }
    return tallies.stream().filter(it -> it.documents() > 0).toList();
  }

  /** Why the application's own writes may be among those that the plan has counted. */
  public List<String> doubts(List<Tally> plan) {
    return Stream.concat(
            evidence.doubts().stream(), plan.stream().flatMap(it -> it.doubts().stream()))
        .distinct()
        .toList();
  }

  /**
   * Reverts what {@link #plan} has found, as far as that still applies.
   *
   * @param conflicts the file to write them to
   */
  public List<Tally> apply(Path conflicts) throws IOException, InterruptedException {
    List<Histories> order = event.type() == EventType.DELETE ? changed().reversed() : changed();
    while (true) {
      long before = written;
      hasRejections = false;
      List<Tally> tallies = new ArrayList<>();
      try (ConflictFile file = new ConflictFile(conflicts)) {
        for (Histories each : order) {
          tallies.add(apply(each, file));
        }
      }
      // A reverted document may have freed the unique key of another.
      if (!hasRejections || written == before) {
        return tallies.stream().filter(it -> it.documents() > 0).toList();
      }
    }
  }

  private Tally apply(Histories each, ConflictFile file) throws IOException, InterruptedException {
    Tally tally = new Tally(each.collection());
    forEachBatch(
        each,
        batch -> {
          revert(each, batch);
          for (Reversal document : batch) {
            List<DocumentVerdict> result = document.result(Conflict.Cause.GRIDFS_FILE);
            count(each, document, result, tally);
            for (DocumentVerdict verdict : result) {
              file.add(each.collection(), document.id(), verdict);
            }
            hasRejections |= document.isRejected();
          }
          progress.tell(
              () -> "%s: finished %d documents".formatted(each.collection(), tally.documents()));
        });
    return tally;
  }

  private void revert(Histories each, List<Reversal> batch) throws InterruptedException {
    held.addIncomplete(each, batch, live);
    // A drop is not among the writes that the oplog's followers pass on.
    CollectionInfo into = current(each);
    catchUp();
    while (true) {
      Map<Reversal, Statement> round = nextRound(each, batch, into);
      if (round.isEmpty()) {
        return;
      }
      List<Reversal> documents = List.copyOf(round.keySet());
      Optional<List<BsonDocument>> reply = send(into, List.copyOf(round.values()));
      Map<Reversal, Conflict.Cause> errors = new HashMap<>();
      for (BsonDocument error : reply.orElse(List.of())) {
        Conflict.Cause cause = CAUSES.getOrDefault(code(error), Conflict.Cause.REJECTED);
        errors.put(documents.get(error.getNumber("index").intValue()), cause);
      }
      catchUp();
      for (Reversal document : documents) {
        noteOwnWrites(document.news());
        if (reply.isPresent()) {
          Optional.ofNullable(errors.get(document))
              .ifPresentOrElse(document::rejected, document::accepted);
        }
      }
    }
  }

  /** Statements of one type that fit into one command. */
  private Map<Reversal, Statement> nextRound(
      Histories each, List<Reversal> batch, CollectionInfo into) {
    SequencedMap<Reversal, Statement> round = new LinkedHashMap<>();
    int bytes = 0;
    for (Reversal document : batch) {
      Optional<Statement> next = held.has(each, document) ? Optional.empty() : document.next(into);
      while (next.isPresent() && next.get().bytes() > LARGEST_STATEMENT) {
        document.rejected(Conflict.Cause.REJECTED);
        next = document.next(into);
      }
      if (next.isEmpty()) {
        continue;
      }
      bytes += next.get().bytes();
      if (!round.isEmpty()
          && (bytes > BATCH_BYTES || next.get().type() != round.firstEntry().getValue().type())) {
        break;
      }
      round.put(document, next.get());
    }
    return round;
  }

  /**
   * Returns the errors; empty if the outcome is unknown. The statements are not sent again, because
   * the application may have changed what they have written.
   */
  private Optional<List<BsonDocument>> send(CollectionInfo into, List<Statement> statements)
      throws InterruptedException {
    String command = statements.getFirst().type().name().toLowerCase(Locale.ROOT);
    List<RawBsonDocument> items = statements.stream().map(Statement::item).toList();
    List<BsonDocument> errors;
    try {
      errors = live.writeAll(command, into.name(), items, true);
    } catch (MongoException e) {
      if (!LiveDeployment.isTransient(e)) {
        throw e;
      }
      progress.tell(() -> "Waiting for MongoDB: " + FailureReason.of(e));
      Thread.sleep(RETRY_DELAY);
      for (OplogFollower oplog : oplogs) {
        oplog.awaitMajority();
      }
      return Optional.empty();
    }
    for (BsonDocument error : errors) {
      if (code(error) == ErrorCodes.UNAUTHORIZED) {
        throw LiveDeployment.failure(error);
      }
    }
    live.awaitSecondaries();
    return Optional.of(errors);
  }

  private static int code(BsonDocument error) {
    return error.getNumber("code").intValue();
  }

  private void noteOwnWrites(List<DocumentWrite> news) {
    for (DocumentWrite write : news) {
      if (write.type() == inverseType() && write.sender().isPlain()) {
        written++;
        ownSpan.add(write.at());
        ownSpan.subSet(ownSpan.first(), false, ownSpan.last(), false).clear();
      }
    }
  }

  private EventType inverseType() {
    return switch (event.type()) {
      case INSERT -> EventType.DELETE;
      case DELETE -> EventType.INSERT;
      default -> EventType.UPDATE;
    };
  }

  /** The event of this undo's own writes; empty if there were none. */
  public Optional<EventId> inverse() {
    if (ownSpan.isEmpty()) {
      return Optional.empty();
    }
    EventId.Burst burst = EventId.Burst.plain(ownSpan.last());
    return Optional.of(
        new EventId(inverseType(), event.collection(), ownSpan.first(), Optional.of(burst)));
  }

  private void count(
      Histories each, Reversal document, List<DocumentVerdict> verdicts, Tally tally) {
    for (DocumentVerdict verdict : verdicts) {
      tally.add(verdict);
      if (!verdict.conflicts().isEmpty()) {
        held.addFileOf(each, document);
      }
    }
  }

  private interface BatchWork {
    void with(List<Reversal> batch) throws IOException, InterruptedException;
  }

  private void forEachBatch(Histories each, BatchWork work)
      throws IOException, InterruptedException {
    for (int part = 0; part < each.parts(); part++) {
      List<BsonValue> ids = each.load(part);
      for (int from = 0; from < ids.size(); from += BATCH) {
        work.with(
            ids.subList(from, Math.min(from + BATCH, ids.size())).stream()
                .map(it -> new Reversal(it, each.of(it), scope))
                .toList());
      }
    }
  }

  private void catchUp() throws InterruptedException {
    for (OplogFollower oplog : oplogs) {
      oplog.catchUp();
    }
  }

  /** The running collection, if it is still the one that the event has changed. */
  private CollectionInfo current(Histories each) throws InterruptedException {
    CollectionName name = each.collection();
    Optional<CollectionInfo> found = live.find(name);
    if (found.isEmpty()
        || !(found.get().identity() instanceof BsonBinary uuid)
        || !WriteReader.hex(uuid).equals(uuids.get(name.collection()))) {
      throw BackupFailure.withRemedy(
          name
              + " was dropped, renamed, replaced or resharded since the event: Restore it under another name, with restore --collection and --as");
    }
    return found.get();
  }

  private List<Histories> changed() {
    return histories.values().stream()
        .filter(it -> uuids.containsKey(it.collection().collection()))
        .toList();
  }

  private Histories historiesOf(DocumentWrite write) {
    return Objects.requireNonNull(histories.get(write.collection()));
  }

  @Override
  public void close() throws IOException {
    for (Histories each : histories.values()) {
      each.close();
    }
  }
}
