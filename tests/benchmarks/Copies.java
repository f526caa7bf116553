import com.mongodb.MongoNamespace;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The figures of the archive, of base backups and of restore tests. */
final class Copies {
  enum Method {
    FILES,
    SNAPSHOTS;

    private String snapshotClass() {
      return this == SNAPSHOTS ? BackedUpSet.SNAPSHOTS : "";
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** What a base backup has used, in MB. */
  private record Measured(BackupLog log, double files, double disk, double repository) {}

  private final Harness harness;
  private final BackedUpSet set;
  private final BackupDisks disks;
  private final Orders orders;
  private final Figures figures;
  private Method method = Method.FILES;
  private int repository;
  private Instant locked = Instant.now();

  /** When the first base backup was saved, until the second one is measured. */
  private Optional<Instant> firstSaved = Optional.empty();

  Copies(Harness harness, BackedUpSet set, BackupDisks disks, Orders orders, Figures figures) {
    this.harness = harness;
    this.set = set;
    this.disks = disks;
    this.orders = orders;
    this.figures = figures;
  }

  /** Writes documents as fast as the set takes them, and waits until they can be restored. */
  void growTo(int megabytes) throws Exception {
    set.awaitIdle();
    int more = megabytes - orders.megabytes();
    double before = disks.repositoryMegabytes();
    Duration used = processorTime();
    figures.note("documents written (MB)", more);
    Footprint.during(
            set::copying,
            () -> {
              figures.note("writing them (s)", Harness.seconds(() -> orders.add(more)));
              Instant last = Instant.now();
              figures.note(
                  "last write → restorable (s)", Harness.seconds(() -> set.awaitArchived(last)));
            })
        .noteMemory(figures);
    figures.note("processor time of the process (s)", processorTime().minus(used).toMillis() / 1e3);
    figures.note("growth of the repository (MB)", disks.repositoryMegabytes() - before);
  }

  /**
   * The base backup into a new repository. A restore test from the last size would replay all the
   * growth.
   */
  void first(Method wanted) throws Exception {
    set.awaitIdle();
    Instant begun = Instant.now();
    restart(wanted, repository + 1);
    disks.deleteRepository(repository - 1);
    Measured copy = measure(begun, BackupLog.SAVED, Writer.NUMBERS, () -> {});
    firstSaved = Optional.of(copy.log.at(BackupLog.SAVED));
    double oplog = orders.oplogFile();
    figures.note("the oplog among the member's files (MB)", oplog);
    figures.note("size of the repository (MB)", copy.repository);
    figures.note("repository ÷ files without the oplog", copy.repository / (copy.files - oplog));
  }

  /**
   * A base backup with its restore test, after the data has grown by 1 %. The writer keeps the
   * large collection's file changing, so that it must be copied during the lock.
   */
  void next(Method wanted) throws Exception {
    // The second base backup comes by itself five minutes after the first, so it may have begun.
    Instant begun = firstSaved.orElseGet(Instant::now);
    firstSaved = Optional.empty();
    Instant earlier = locked;
    if (wanted != method) {
      restart(wanted, repository);
    }
    double before = disks.repositoryMegabytes();
    orders.add(Math.max(1, orders.megabytes() / 100));
    Harness.Deed order =
        () -> {
          if (!set.log(begun).has(BackupLog.DUE)) {
            set.setkeeper("backup", "now");
          }
        };
    Measured copy = measure(begun, BackupLog.VERIFIED, Orders.NAME, order);
    double replayed = orders.oplog(earlier, locked);
    figures.note(
        "proof: saved → identical (s)", copy.log.seconds(BackupLog.SAVED, BackupLog.VERIFIED));
    figures.note("replayed oplog (MB)", replayed);
    figures.note("(most disk − replayed oplog) ÷ files", (copy.disk - replayed) / copy.files);
    figures.note("growth of the repository (MB)", copy.repository - before);
  }

  private Measured measure(
      Instant begun, String lastStep, MongoNamespace written, Harness.Deed order) throws Exception {
    AtomicReference<Double> files = new AtomicReference<>();
    AtomicReference<Footprint> most = new AtomicReference<>();
    Harness.Deed copy =
        () -> {
          order.run();
          harness.await(lastStep, Command.LONGEST, () -> set.log(begun).has(lastStep));
          set.awaitIdle();
          // The files have their size only after the checkpoint that the lock has made.
          files.set(set.copying().getFirst().memberFiles());
        };
    Strain strain =
        Strain.during(
            harness, set.uri(), written, () -> most.set(Footprint.during(set::copying, copy)));
    BackupLog log = set.log(begun);
    System.err.println(log);
    locked = log.at(BackupLog.LOCKED).minus(log.lock());
    figures.note("the member's files (MB)", files.get());
    figures.note(
        "the member is locked, with writes to %s (s)".formatted(written),
        log.lock().toMillis() / 1e3);
    strain.note(figures);
    figures.note("copy: due → saved (s)", log.seconds(BackupLog.DUE, BackupLog.SAVED));
    most.get().noteMemory(figures);
    figures.note("most disk (MB)", most.get().disk());
    figures.note("most disk ÷ files", most.get().disk() / files.get());
    return new Measured(log, files.get(), most.get().disk(), disks.repositoryMegabytes());
  }

  private void restart(Method wanted, int number) throws Exception {
    disks.forgetFailures();
    method = wanted;
    repository = number;
    set.restartWith(
        Map.of(
            BackedUpSet.SNAPSHOT_CLASS, wanted.snapshotClass(),
            BackedUpSet.REPOSITORY, BackedUpSet.repository(number)));
  }

  private Duration processorTime() {
    return set.copying().getFirst().process().info().totalCpuDuration().orElseThrow();
  }
}
