package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.setkeeper.backup.mongod.StorageOptions;
import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.mongodb.backup.SecondReport;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.system.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that keeps the {@link SecondRepository} up to date while this process makes the
 * backups. No other thread waits for it.
 */
final class RepositoryFollower {
  private static final Logger LOG = LoggerFactory.getLogger(RepositoryFollower.class);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The longest time between two rounds. Each upload to the first repository starts one. */
  private static final Duration EVERY = Duration.ofSeconds(90);

  /** The time for the last oplog segment, within the default grace period of a pod. */
  private static final Duration AT_SHUTDOWN = Duration.ofSeconds(40);

  private final BackupSettings settings;
  private final MongoClient mongod;
  private final BackupCatalog catalog;
  private final Optional<SecondRepository> second;
  private Optional<SecondRepository.Source> source = Optional.empty();
  private String logged = "";
  private volatile Optional<Integrity.Damage> damage = Optional.empty();

  RepositoryFollower(
      BackupSettings settings, MongoClient mongod, BackupCatalog catalog, Path work) {
    this.settings = settings;
    this.mongod = mongod;
    this.catalog = catalog;
    this.second =
        new RepositoryVariables(settings.environment())
            .second()
            .map(_ ->
                new SecondRepository(settings, work, this::isTakingBackup, InstantSource.system()));
  }

  /**
   * Runs until it is interrupted.
   *
   * @param duty the {@code replicaSetId} while this process makes the backups
   */
  void run(Supplier<Optional<String>> duty) throws InterruptedException {
    while (true) {
      Thread.sleep(PAUSE);
      try {
        if (second.isEmpty()) {
          reportMissingSecret();
          new CountDownLatch(1).await();
        } else {
          follow(second.get(), duty);
        }
      } catch (IOException | MongoException | BackupFailure notStartedYet) {
        Thread.sleep(Duration.ofSeconds(10));
      }
    }
  }

  private void follow(SecondRepository repository, Supplier<Optional<String>> duty)
      throws InterruptedException {
    Optional<String> set = duty.get();
    Backups known = catalog.backups();
    // A new first repository may not exist yet. If it has failed, the second is still reported.
    if (set.isEmpty()
        || (known.equals(Backups.NONE)
            && catalog.state().trouble().isEmpty()
            && catalog.loss().isEmpty())) {
      source = Optional.empty();
      repository.release();
      catalog.hasSecond(Optional.empty());
      return;
    }
    List<String> formerShards =
        catalog.state().topology().stream()
            .flatMap(it -> it.shards().stream())
            .filter(Topology.Shard::hasLeft)
            .map(Topology.Shard::statefulSet)
            .toList();
    source =
        Optional.of(
            new SecondRepository.Source(
                set.get(), StorageOptions.role(mongod).isPresent(), formerShards));
    boolean wasTakingBackup = isTakingBackup();
    if (!repository.round(source.get(), this::report)) {
      var _ =
          Poll.of(PAUSE, EVERY)
              .until(() ->
                  !catalog.backups().equals(known)
                      || !duty.get().equals(set)
                      || (wasTakingBackup && !isTakingBackup()));
    }
  }

  /** The integrity check of the second repository. The next round reports its damage. */
  Optional<IntegrityTask> integrityTask() {
    return second.map(it ->
        new IntegrityTask(
            it.repository(),
            catalog,
            BackupCatalog.Maintenance.SECOND_INTEGRITY,
            state -> damage = state.damage()));
  }

  Optional<RetentionGuard> guard() {
    return second.map(SecondRepository::guard);
  }

  /** What the second repository of config servers had of their cluster when it was last read. */
  Optional<ClusterBackups> cluster() {
    return second.flatMap(SecondRepository::cluster);
  }

  /** Whether this process follows a second repository that has backups. */
  boolean hasBackups() {
    return catalog.state().second().flatMap(SecondReport::window).isPresent();
  }

  /** Copies the final oplog segment of a set that shuts down. {@link #run} must have returned. */
  void finish() throws InterruptedException {
    if (source.isEmpty()) {
      return;
    }
    Thread last =
        Thread.ofVirtual()
            .name("second")
            .start(() -> {
              try {
                var _ = second.orElseThrow().round(source.orElseThrow(), this::report);
              } catch (InterruptedException late) {
                LOG.warn("The second repository may lack the last writes");
              }
            });
    var _ = last.join(AT_SHUTDOWN);
    last.interrupt();
    last.join();
  }

  /** The Secret is optional, so that it never keeps a member from starting. */
  private void reportMissingSecret() throws IOException {
    if (ManifestArchiver.statefulSet(settings).contains('"' + RepositoryVariables.SECOND + '"')) {
      report(
          new SecondReport(
              "",
              List.of(),
              0,
              "its Secret was missing when the pod started, or has no RESTIC_REPOSITORY"));
    }
  }

  private boolean isTakingBackup() {
    return !catalog.isIdle();
  }

  private void report(SecondReport copied) {
    SecondReport state =
        damage
            .map(it ->
                new SecondReport(
                    copied.address(),
                    copied.windows(),
                    copied.pending(),
                    "it is damaged: " + it.text()))
            .orElse(copied);
    if (!state.fault().isEmpty() && !state.fault().equals(logged)) {
      LOG.warn("The second repository has a problem: {}", state.fault());
    }
    logged = state.fault();
    catalog.hasSecond(Optional.of(state));
  }
}
