package io.setkeeper.repository.log;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.restic.Contents;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryListings;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;

/**
 * The search of one replica set's oplog. It starts restic once for each segment, stores nothing,
 * and holds one entry at a time. It is synchronized, because restic's output has its own thread.
 */
public final class OplogScan {
  /** The source of the entries that are not archived yet. */
  public interface Recent {
    Recent NONE = (_, _, _) -> {};

    /**
     * Passes on the entries from a position on, if it has those of this {@code replicaSetId}.
     *
     * @throws BackupFailure if they can't be read
     */
    void read(String set, OpTime from, Consumer<RawBsonDocument> to) throws InterruptedException;

    /** The namespaces of the capped collections of this {@code replicaSetId}, as far as known. */
    default Set<String> capped(String set) throws InterruptedException {
      return Set.of();
    }
  }

  /** A running restic, whose output is read when its turn comes. */
  private record Dump(OplogSegment segment, CountDownLatch turn, Future<?> result) {}

  private static final BsonTimestamp OPEN_END = new BsonTimestamp(-1L);

  /** The repository to search, and the segments that only its second one has. */
  private record Sources(Repository first, Predicate<OplogSegment> isInSecond) {
    Repository of(OplogSegment segment) {
      return isInSecond.test(segment) ? first.second().orElseThrow() : first;
    }
  }

  private final Sources sources;
  private final LogQuery query;
  private final LogReceiver out;
  private final BsonTimestamp start;
  private final Set<String> capped;
  private EventFinder finder;

  /** The first entry that the finder has got. */
  private Optional<BsonTimestamp> first = Optional.empty();

  private BsonTimestamp last = new BsonTimestamp();

  /**
   * Whether the current source began with an entry that was read before. Otherwise there is a gap.
   */
  private boolean isConnected;

  private OplogScan(Sources sources, LogQuery query, Set<String> capped, LogReceiver out) {
    this.sources = sources;
    this.query = query;
    this.out = out;
    this.start = new BsonTimestamp((int) query.firstSecond(), 0);
    this.capped = capped;
    this.finder = new EventFinder(query, capped, out::event);
  }

  /** Searches the oplog of each replica set that a StatefulSet has had, the current one last. */
  public static void run(
      Repository repository, Backups backups, Recent recent, LogQuery query, LogReceiver out)
      throws InterruptedException {
    scanSets(new Sources(repository, _ -> false), backups, recent, query, out);
  }

  /**
   * The same for a repository and its second one. That is read only for what the first lacks,
   * because it has failed, was created again, or has a shorter retention.
   */
  public static void runOnBoth(Repository first, Recent recent, LogQuery query, LogReceiver out)
      throws InterruptedException {
    RepositoryListings listed =
        RepositoryListings.of(
            first,
            it -> !it.windows().isEmpty() && it.windows().getLast().from() <= query.firstSecond(),
            why -> out.unreadable("The second repository was not searched: " + why));
    Backups own = listed.first();
    if (listed.failure().isPresent()) {
      run(first.second().orElseThrow(), listed.second().orElseThrow(), recent, query, out);
      return;
    }
    Set<String> ids = Set.copyOf(own.ids());
    scanSets(
        new Sources(first, it -> !ids.contains(it.id())),
        listed.second().map(own::union).orElse(own),
        recent,
        query,
        out);
  }

  private static void scanSets(
      Sources sources, Backups backups, Recent recent, LogQuery query, LogReceiver out)
      throws InterruptedException {
    List<String> sets =
        backups.segments().stream()
            .map(OplogSegment::set)
            .distinct()
            .sorted(Comparator.comparingLong(it -> backups.archived(it).orElseThrow().seconds()))
            .toList();
    for (String set : sets) {
      new OplogScan(sources, query, recent.capped(set), out)
          .scan(backups.only(set), set, recent, set.equals(sets.getLast()));
    }
  }

  private void scan(Backups backups, String set, Recent recent, boolean isNewest)
      throws InterruptedException {
    OpTime archived = backups.archived(set).orElseThrow();
    for (BaseBackup copy : backups.copies()) {
      OpTime reach = backups.reach(copy);
      out.restorable(
          new Restorable(
              timestamp(copy.at()),
              isNewest && reach.compareTo(archived) >= 0 ? OPEN_END : timestamp(reach)));
    }
    readAll(
        backups.segments(set).stream()
            .filter(it -> it.to().seconds() >= query.firstSecond())
            .toList());
    try {
      beginSource();
      recent.read(
          set,
          archived.seconds() < query.firstSecond()
              ? new OpTime(0, query.firstSecond(), 0)
              : archived,
          this::acceptDocument);
    } catch (BackupFailure e) {
      unreadable(
          "The oplog after %s is not archived yet, and can't be read: %s"
              .formatted(Instant.ofEpochSecond(archived.seconds()), e.getMessage()));
    }
    finishPeriod();
  }

  /**
   * restic needs half a second to derive its key, so the next one starts while a segment is read.
   */
  private void readAll(List<OplogSegment> segments) throws InterruptedException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        Queue<Dump> started = new ArrayDeque<>();
        for (OplogSegment segment : segments) {
          started.add(start(sources.of(segment), segment, threads));
          if (started.size() > 1) {
            readOrReport(started.remove(), threads);
          }
        }
        for (Dump dump : started) {
          readOrReport(dump, threads);
        }
      } finally {
        threads.shutdownNow();
      }
    }
  }

  private Dump start(Repository repository, OplogSegment segment, ExecutorService threads) {
    CountDownLatch turn = new CountDownLatch(1);
    Contents.TarReader reader =
        tar -> {
          turn.await();
          new SegmentStream(tar).read(this::accept);
        };
    return new Dump(
        segment,
        turn,
        threads.submit(() -> {
          repository.contents().dump(segment.id(), reader);
          return segment;
        }));
  }

  /**
   * The archiver replaces its newest segment with a longer one, and deletes the replaced ones. So
   * after a failure the repository is listed again, which ends the scan if the first is
   * unavailable.
   */
  private void readOrReport(Dump dump, ExecutorService threads) throws InterruptedException {
    OplogSegment segment = dump.segment();
    try {
      read(dump);
    } catch (BackupFailure mayBeReplaced) {
      Repository repository = sources.of(segment);
      Backups listed =
          sources.isInSecond().test(segment)
              ? RepositoryListings.listSecond(sources.first(), _ -> {}).orElse(Backups.NONE)
              : repository.list();
      OplogSegment current =
          listed.segments(segment.set()).stream()
              .filter(segment::isWithin)
              .findFirst()
              .orElse(segment);
      try {
        read(start(repository, current, threads));
      } catch (BackupFailure e) {
        unreadable(
            "The oplog from %s to %s (snapshot %s) can't be read: %s"
                .formatted(
                    Instant.ofEpochSecond(current.from().seconds()),
                    Instant.ofEpochSecond(current.to().seconds()),
                    current.id(),
                    e.getMessage()));
      }
    }
  }

  private void read(Dump dump) throws InterruptedException {
    beginSource();
    dump.turn().countDown();
    try {
      dump.result().get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }

  private synchronized void unreadable(String why) {
    out.unreadable(why);
  }

  private synchronized void beginSource() {
    isConnected = false;
  }

  private void acceptDocument(RawBsonDocument entry) {
    byte[] bytes = new byte[entry.getByteBuffer().remaining()];
    entry.getByteBuffer().get(bytes);
    accept(new RawEntry(bytes, 0));
  }

  private synchronized void accept(RawEntry entry) {
    BsonTimestamp at = entry.timestamp();
    if (at.compareTo(last) > 0 && at.compareTo(start) >= 0) {
      if (!isConnected) {
        finishPeriod();
      }
      first = first.isPresent() ? first : Optional.of(at);
      last = at;
      finder.accept(entry);
    }
    isConnected = true;
  }

  private synchronized void finishPeriod() {
    finder.finish();
    first.ifPresent(from -> out.searched(OplogEvent.second(from), OplogEvent.second(last)));
    first = Optional.empty();
    finder = new EventFinder(query, capped, out::event);
  }

  private static BsonTimestamp timestamp(OpTime position) {
    return new BsonTimestamp((int) position.seconds(), (int) position.increment());
  }
}
