package io.setkeeper.backup.seed;

import com.mongodb.MongoException;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.mongod.InitialSyncNeeded;
import io.setkeeper.backup.mongod.ReplayMode;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.core.backup.SeedAnswer;
import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.SizeText;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.Installation;
import io.setkeeper.system.DurationText;
import io.setkeeper.system.FileTree;
import io.setkeeper.system.Poll;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The init container {@code seed}. Seeding is only faster than an initial sync, so any failure
 * leaves the volume empty and lets mongod start. {@link io.setkeeper.core.backup.SeedSafety} has
 * the safety argument.
 *
 * @param work a directory for the archived oplog
 */
public record SeedJob(BackupSettings settings, Path work, Consumer<String> out) {
  /** A container that is killed each time, such as for its memory, must not block the member. */
  private static final int MOST_INTERRUPTED = 2;

  private static final int MOST_MEMBERS = 50;
  private static final int MOST_VOTERS = 7;
  private static final int LONGEST_REASON = 500;
  private static final Duration LATE_NETWORK = Duration.ofSeconds(30);

  /** The variable with the key {@code state} of the state ConfigMap. */
  private static final String STATE = "SETKEEPER_SEED_RECORD";

  /** Seeds the volume if it is empty, and the StatefulSet has a replica set. */
  public void run() throws InterruptedException {
    // By default, Java remembers for 10 seconds that DNS was not reachable yet.
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    SeedVolume volume = SeedVolume.of(settings);
    try {
      if (volume.open() && !settings.value(STATE, "").isEmpty()) {
        String result = seed(this::siblings).line();
        out.accept(result);
        Files.writeString(
            Path.of(settings.value("SETKEEPER_SEED_RESULT", "/dev/termination-log")), result);
      }
    } catch (IOException e) {
      if (volume.isMoving()) {
        throw new BackupFailure("the seeded files can't be moved into place: " + e, e);
      }
      out.accept("Leaving the volume as it is: " + e);
    }
  }

  /** Fills the empty volume, or leaves it empty. */
  SeedReport seed(Supplier<List<HostPort>> siblings) throws IOException, InterruptedException {
    Instant begun = Instant.now();
    SeedVolume volume = SeedVolume.of(settings);
    try (RunningSet set = new RunningSet(siblings.get(), settings.access());
        Closeable _ = () -> FileTree.delete(scratch())) {
      prepare(set, volume.begin());
    } catch (IOException | RuntimeException e) {
      Interruption.check();
      volume.discard();
      String why =
          ((e instanceof InitialSyncNeeded ? "" : "seeding has failed: ") + FailureReason.of(e))
              .replaceAll("\\s+", " ");
      return new SeedReport(
          SeedReport.Phase.INITIAL_SYNC, why.substring(0, Math.min(why.length(), LONGEST_REASON)));
    }
    volume.commit();
    return new SeedReport(
        SeedReport.Phase.SEEDED,
        "%s in %s"
            .formatted(
                SizeText.of(DiskSpace.used(settings.data())),
                DurationText.exact(Duration.between(begun, Instant.now()))));
  }

  private void prepare(RunningSet set, long interrupted) throws InterruptedException {
    // Its members have no data yet, and no user that could ask them.
    if (settings.value(STATE, "").equals("initiating")) {
      throw new InitialSyncNeeded("the set is new");
    }
    if (interrupted > MOST_INTERRUPTED) {
      throw new InitialSyncNeeded("seeding was interrupted %d times".formatted(interrupted));
    }
    Duration patience = networkPatience(settings, Installation.isInContainer());
    if (patience.isPositive() && !set.awaitNetwork(Poll.of(Duration.ofSeconds(1), patience))) {
      throw new InitialSyncNeeded(
          "its pod could connect to no other member for %d seconds"
              .formatted(patience.toSeconds()));
    }
    long bytes = set.bytes();
    if (bytes < settings.smallestRestored()) {
      throw new InitialSyncNeeded(
          "the set has less than %d MB of data".formatted(settings.smallestRestored() / 1_000_000));
    }
    // Not for long: an election may need this member's vote.
    var _ = set.retry(Duration.ofSeconds(10), it -> it);

    try {
      SeedAnswer answer =
          set.retry(
              RunningSet.PATIENCE,
              primary ->
                  primary
                      .request(settings)
                      .orElseThrow(
                          () -> new InitialSyncNeeded("no sidecar has answered its request")));
      HostPort self =
          switch (answer) {
            case SeedAnswer.Granted(HostPort host) -> host;
            case SeedAnswer.Refused(String why) -> throw new InitialSyncNeeded(why);
          };
      new Seeding(settings, DataFiles.empty(scratch()), set, out)
          .run(self, bytes, ReplayMode.ofRestore(interrupted > 0));
    } finally {
      withdraw(set);
    }
  }

  /** A set that is still being initiated has no data to wait for, and a sandbox no late network. */
  static Duration networkPatience(BackupSettings settings, boolean isInContainer) {
    return isInContainer && settings.value(STATE, "").equals("initiated")
        ? LATE_NETWORK
        : Duration.ZERO;
  }

  /** The backup container has the same work volume, and may run as another user. */
  private Path scratch() {
    return work.resolve(SeedReport.CONTAINER);
  }

  private void withdraw(RunningSet set) {
    try {
      set.primary().ifPresent(it -> it.requests().withdraw(settings.pod()));
    } catch (MongoException e) {
      // A request counts only while this container runs.
    }
  }

  /** Lower ordinals come first, because DNS remembers that a pod does not exist yet. */
  private List<HostPort> siblings() {
    int dash = settings.pod().lastIndexOf('-');
    int own = Integer.parseInt(settings.pod().substring(dash + 1));
    String domain =
        "%s.%s.svc.%s"
            .formatted(
                settings.required("SETKEEPER_SEED_SERVICE"),
                settings.of().split("/", 2)[0],
                settings.value("KUBERNETES_CLUSTER_DOMAIN", "cluster.local"));
    return IntStream.rangeClosed(Math.max(0, own - MOST_MEMBERS), own + MOST_VOTERS)
        .filter(it -> it != own)
        .mapToObj(it ->
            new HostPort(
                "%s-%d.%s".formatted(settings.pod().substring(0, dash), it, domain),
                settings.mongod().port()))
        .toList();
  }
}
