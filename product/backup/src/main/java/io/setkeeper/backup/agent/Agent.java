package io.setkeeper.backup.agent;

import com.mongodb.client.MongoClient;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.log.LogServer;
import io.setkeeper.backup.log.RecentOplog;
import io.setkeeper.backup.mongod.StorageOptions;
import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.core.backup.RestoreTestPod;
import io.setkeeper.core.backup.SetShutdown;
import io.setkeeper.core.backup.SnapshotAnswer;
import io.setkeeper.core.backup.SnapshotRequest;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.SidecarPaths;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.MongodAddress;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.Schedule;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.StoredFiles;
import io.setkeeper.system.Poll;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backup process beside a member. It runs until it is asked to end.
 *
 * @param work a directory for its files, as large as the data needs
 */
public record Agent(BackupSettings settings, Path work) {
  private static final Logger LOG = LoggerFactory.getLogger(Agent.class);
  private static final Duration REFRESH = Duration.ofSeconds(5);
  private static final Duration SILENCE = Duration.ofSeconds(10);
  private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);

  /** The time for which a command waits until this pod's mongod can be reached. */
  static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(5);

  private interface Part {
    void run() throws InterruptedException;
  }

  /**
   * Runs until this thread is interrupted. If it can't begin, it tries again: a pod whose
   * containers end is not ready, and its mongod has nothing to do with this.
   */
  public void run() throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    try {
      Consumer<Optional<BackupReport>> reports = reports(threads);
      while (true) {
        try {
          makeBackups(reports);
        } catch (BackupFailure e) {
          LOG.error("Backups can't start: {}", e.getMessage());
          new BackupCatalog(reports).cantBegin(String.valueOf(e.getMessage()));
          Thread.sleep(AFTER_FAILURE);
        }
      }
    } finally {
      end(threads);
    }
  }

  /** Starts to report, if the sidecar listens. */
  private Consumer<Optional<BackupReport>> reports(List<Thread> threads) {
    Optional<URI> sidecar = settings.sidecar();
    if (sidecar.isEmpty()) {
      LOG.info(
          "The sidecar's HTTP port is disabled, so the backup status appears only in this log");
      return _ -> {};
    }
    SidecarReporter reporter = new SidecarReporter(sidecar.get());
    threads.add(start("report", reporter::run));
    return reporter::report;
  }

  private void makeBackups(Consumer<Optional<BackupReport>> reports) throws InterruptedException {
    Repository repository =
        new Repository(settings.environment(), settings.of(), work.resolve("restic"));
    Schedule schedule = new Schedule(settings.every(), ZoneId.systemDefault());
    MongodAccess access = settings.access().onLoopback();
    // What a process that was killed has left there can be as large as the data.
    Path copied = DataFiles.empty(work.resolve("copy"));
    Path restored = DataFiles.empty(work.resolve("proof"));
    try (MongoClient mongod = client(access);
        Mongods mongods = new Mongods(access, HostPort::host, () -> {})) {
      ForeignMembers foreign = new ForeignMembers(settings);
      Role role = new Role(mongods, settings, foreign);
      BackupCatalog catalog = new BackupCatalog(reports, Optional.of(settings.keep().period()));
      catalog.hasTarget(settings.recoveryTarget());
      catalog.hasRestoreTest(settings.hasRestoreTest());
      if (settings.hasRestoreTestJob()) {
        catalog.hasTestJob(Versions.release(settings.program()));
      }
      OplogSource source =
          new OplogSource(
              mongod,
              role::ahead,
              role::others,
              it -> remote(MongodAddress.of(it), settings.access()));
      BackupStore store = new ResticStore(repository);
      Archiver archiver =
          new Archiver(
              OplogReader.of(source, role, work.resolve("oplog")),
              role,
              store,
              catalog,
              settings.archiveEvery(),
              Poll.MONOTONIC);
      RestoreVerifier verifier =
          new RestoreVerifier(
              settings.program(),
              repository,
              catalog,
              restored,
              settings.data().toFile()::getTotalSpace);
      SnapshotMethod snapshots =
          new SnapshotMethod(settings.snapshotClass(), new SnapshotClient(settings.sidecar()));
      BaseBackupMethod copying = new FileCopyMethod(settings.data(), verifier, copied);
      // A restore test in this pod needs the copy.
      List<BaseBackupMethod> methods =
          settings.hasRestoreTest()
              ? List.of(snapshots, copying)
              : List.of(snapshots, new DirectUploadMethod(settings.data(), copied), copying);
      BooleanSupplier isSharded = () -> StorageOptions.role(mongod).isPresent();
      LossWatch losses =
          new LossWatch(
              new ResticStore(repository.withoutLocks()),
              catalog,
              settings.keep(),
              isSharded,
              () -> role.set().isPresent(),
              this::askSidecar,
              archiver::reopen,
              InstantSource.system());
      Retries retries = new Retries(schedule.every(), work.resolve("failed-copies"));
      RetentionGuard guard = new RetentionGuard(repository, settings.keep(), false);
      RetentionTask retention =
          new RetentionTask(
              settings.keep(),
              guard::load,
              schedule.zone(),
              store,
              catalog,
              retries::isUnfinished,
              isSharded,
              losses::beforeDeletion,
              InstantSource.system());
      BaseBackupScheduler copier =
          new BaseBackupScheduler(
              new LocalMember(
                  settings, mongod, role, repository, catalog, archiver, retries, methods),
              role,
              archiver::active,
              catalog,
              schedule,
              retries,
              retention,
              InstantSource.system());
      List<Thread> threads = new ArrayList<>();
      RepositoryFollower follower = new RepositoryFollower(settings, mongod, catalog, work);
      List<Thread> archiving =
          List.of(start("role", () -> watch(mongods, role)), start("archive", archiver::run));
      try {
        threads.add(start("members", foreign::run));
        threads.add(start("copy", copier::run));
        ManifestArchiver describer =
            new ManifestArchiver(
                settings,
                mongod,
                repository,
                archiver::active,
                catalog,
                work.resolve("description"));
        threads.add(start("describe", describer::run));
        RecentOplog recent = new RecentOplog(mongod, role::set, archiver::hurry);
        threads.add(start("log", new LogServer(settings, work.resolve("restic"), recent)::run));
        TopologyWriter topology =
            new TopologyWriter(
                settings, mongod, repository, catalog, follower::cluster, work.resolve("topology"));
        threads.add(start("topology", () -> topology.run(archiver::active)));
        IntegrityTask integrity =
            new IntegrityTask(
                repository, catalog, BackupCatalog.Maintenance.INTEGRITY, catalog::hasIntegrity);
        threads.add(
            start("integrity", () -> integrity.run(() -> archiver.active().isPresent(), mongod)));
        threads.add(start("second", () -> follower.run(role::duty)));
        follower
            .integrityTask()
            .ifPresent(it ->
                threads.add(start("second-integrity", () -> it.run(follower::hasBackups, mongod))));
        threads.add(start("losses", losses::run));
        RetentionWatch retentions =
            new RetentionWatch(
                guard,
                follower.guard(),
                catalog,
                archiver::active,
                () -> askSidecar(SidecarPaths.ACKNOWLEDGED_LOSS, ""));
        threads.add(start("retention", retentions::run));
        DataWatch data = new DataWatch(new StoredFiles(repository), catalog, losses);
        threads.add(start("data", () -> data.run(mongod)));
        if (settings.hasRestoreTestJob()) {
          RestoreTestWatch tests =
              new RestoreTestWatch(
                  repository.withoutLocks()::list,
                  catalog,
                  () -> RestoreTestPod.parse(askSidecar(SidecarPaths.RESTORE_TEST, "")),
                  InstantSource.system());
          threads.add(start("tests", tests::run));
        }
        threads.add(start("sweep", snapshots::sweep));
        new CountDownLatch(1).await();
      } finally {
        // A base backup must unlock the member now. Archiving continues during the preStop hook.
        threads.forEach(Thread::interrupt);
        Termination termination = new Termination(settings, mongod, repository, work);
        Optional<SetShutdown> shutdown = termination.awaitNotice();
        Backups known = archiver.active().isPresent() ? catalog.backups() : Backups.NONE;
        archiving.forEach(Thread::interrupt);
        if (shutdown.isPresent()) {
          termination.archive(shutdown.get(), mongods, known, foreign);
        }
        join(threads);
        join(archiving);
        if (shutdown.isPresent()) {
          follower.finish();
        }
      }
    }
  }

  /** The answer is empty if the sidecar does not listen, or is too old for the path. */
  private String askSidecar(String path, String text) {
    if (settings.sidecar().isEmpty()) {
      return "";
    }
    try {
      SidecarClient.Answer answer = new SidecarClient(settings.sidecar().get()).post(path, text);
      if (!answer.isOk() && answer.status() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw new BackupFailure(
            "the sidecar can't use the set's Lease or StatefulSet (HTTP status %d). Check the API server and the Role (docs/security/rbac.md)"
                .formatted(answer.status()));
      }
      return answer.text();
    } catch (IOException e) {
      throw new BackupFailure("the sidecar does not answer: " + e.getMessage(), e);
    }
  }

  private MongoClient client(MongodAccess access) {
    try {
      return DirectClient.open(settings.mongod(), access, "setkeeper-backup", CLIENT_TIMEOUT);
    } catch (IllegalArgumentException e) {
      throw new BackupFailure(String.valueOf(e.getMessage()), e);
    }
  }

  /** Opens a client of another member. */
  static MongoClient remote(MongodAddress member, MongodAccess access) {
    try {
      return DirectClient.openRemote(member, access, "setkeeper-backup", CLIENT_TIMEOUT, SILENCE);
    } catch (IllegalArgumentException e) {
      throw new BackupFailure(String.valueOf(e.getMessage()), e);
    }
  }

  private void watch(Mongods mongods, Role role) throws InterruptedException {
    while (true) {
      if (mongods.endBackupLock(settings.mongod(), false)) {
        LOG.warn("Unlocked the mongod, which an earlier backup process had left locked");
      }
      role.refresh();
      Thread.sleep(REFRESH);
    }
  }

  private static void end(List<Thread> threads) throws InterruptedException {
    threads.forEach(Thread::interrupt);
    join(threads);
  }

  private static void join(List<Thread> threads) throws InterruptedException {
    for (Thread thread : threads) {
      thread.join();
    }
  }

  private static Thread start(String name, Part part) {
    return Thread.ofVirtual()
        .name(name)
        .start(() -> {
          while (!Thread.currentThread().isInterrupted()) {
            try {
              part.run();
            } catch (InterruptedException ended) {
              Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
              LOG.error("Unexpected error, trying again", e);
            }
          }
        });
  }

  /**
   * The client of this pod's sidecar, which talks to Kubernetes about VolumeSnapshots.
   *
   * @param sidecar any address of the sidecar; empty if it does not listen
   */
  private record SnapshotClient(Optional<URI> sidecar)
      implements Function<SnapshotRequest, SnapshotAnswer> {

    @Override
    public SnapshotAnswer apply(SnapshotRequest request) {
      if (sidecar.isEmpty()) {
        return SnapshotAnswer.failed(
            "the sidecar's HTTP port is disabled: SETKEEPER_HTTP_PORT is 0");
      }
      try {
        return read(new SidecarClient(sidecar.get()).post(SnapshotRequest.PATH, request.text()));
      } catch (IOException e) {
        return SnapshotAnswer.troubled("the sidecar does not answer: " + e.getMessage());
      }
    }

    private static SnapshotAnswer read(SidecarClient.Answer answer) {
      return switch (answer.status()) {
        case HttpURLConnection.HTTP_OK -> SnapshotAnswer.parse(answer.text());
        case HttpURLConnection.HTTP_NOT_FOUND ->
            SnapshotAnswer.failed("the sidecar is too old for snapshots: update its image");
        default -> SnapshotAnswer.failed("the sidecar returned HTTP status " + answer.status());
      };
    }
  }
}
