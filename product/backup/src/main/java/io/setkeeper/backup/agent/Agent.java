package io.setkeeper.backup.agent;

import com.mongodb.client.MongoClient;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.log.LogServer;
import io.setkeeper.backup.log.RecentOplog;
import io.setkeeper.backup.mongod.StorageOptions;
import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.core.backup.RestoreTestPod;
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
import io.setkeeper.repository.history.Schedule;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.StoredFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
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

  private static final TaskThreads THREADS = new SystemThreads();

  /**
   * Runs until this thread is interrupted. If it can't begin, it tries again: a pod whose
   * containers end is not ready, and its mongod has nothing to do with this.
   */
  public void run() throws InterruptedException {
    Optional<URI> sidecar = settings.sidecar();
    if (sidecar.isEmpty()) {
      LOG.info(
          "The sidecar's HTTP port is disabled, so the backup status appears only in this log");
      keepMakingBackups(_ -> {});
      return;
    }
    SidecarReporter reporter = new SidecarReporter(sidecar.get());
    TaskThreads.Task reporting = THREADS.start("report", reporter::run);
    try {
      keepMakingBackups(reporter::report);
    } finally {
      reporting.interrupt();
      reporting.join();
    }
  }

  private void keepMakingBackups(Consumer<Optional<BackupReport>> reports)
      throws InterruptedException {
    while (true) {
      try {
        makeBackups(reports);
      } catch (BackupFailure e) {
        LOG.error("Backups can't start: {}", e.getMessage());
        new BackupCatalog(reports).cantBegin(String.valueOf(e.getMessage()));
        Thread.sleep(AFTER_FAILURE);
      }
    }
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
      RetentionGuard guard = new RetentionGuard(repository, settings.keep(), false);
      BackupTasks tasks =
          new BackupTasks(
              THREADS,
              catalog,
              new BackupTasks.Surroundings(
                  role,
                  OplogReader.of(source, role, work.resolve("oplog")),
                  new ResticStore(repository),
                  new ResticStore(repository.withoutLocks()),
                  guard::load,
                  () -> StorageOptions.role(mongod).isPresent(),
                  this::askSidecar,
                  work.resolve("failed-copies")),
              new BackupTasks.Policy(schedule, settings.archiveEvery(), settings.keep()));
      Archiver archiver = tasks.archiver();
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
      RepositoryFollower follower = new RepositoryFollower(settings, mongod, catalog, work);
      tasks.start(
          () -> watch(mongods, role),
          new LocalMember(
              settings, mongod, role, repository, catalog, archiver, tasks.retries(), methods));
      try {
        tasks.add("members", foreign::run);
        ManifestArchiver describer =
            new ManifestArchiver(
                settings,
                mongod,
                repository,
                archiver::active,
                catalog,
                work.resolve("description"));
        tasks.add("describe", describer::run);
        RecentOplog recent = new RecentOplog(mongod, role::set, archiver::hurry);
        tasks.add("log", new LogServer(settings, work.resolve("restic"), recent)::run);
        TopologyWriter topology =
            new TopologyWriter(
                settings, mongod, repository, catalog, follower::cluster, work.resolve("topology"));
        tasks.add("topology", () -> topology.run(archiver::active));
        IntegrityTask integrity =
            new IntegrityTask(
                repository, catalog, BackupCatalog.Maintenance.INTEGRITY, catalog::hasIntegrity);
        tasks.add("integrity", () -> integrity.run(() -> archiver.active().isPresent(), mongod));
        tasks.add("second", () -> follower.run(role::duty));
        follower
            .integrityTask()
            .ifPresent(
                it -> tasks.add("second-integrity", () -> it.run(follower::hasBackups, mongod)));
        RetentionWatch retentions =
            new RetentionWatch(
                guard,
                follower.guard(),
                catalog,
                archiver::active,
                () -> askSidecar(SidecarPaths.ACKNOWLEDGED_LOSS, ""));
        tasks.add("retention", retentions::run);
        DataWatch data = new DataWatch(new StoredFiles(repository), catalog, tasks.losses());
        tasks.add("data", () -> data.run(mongod));
        if (settings.hasRestoreTestJob()) {
          RestoreTestWatch tests =
              new RestoreTestWatch(
                  repository.withoutLocks()::list,
                  catalog,
                  () -> RestoreTestPod.parse(askSidecar(SidecarPaths.RESTORE_TEST, "")),
                  InstantSource.system());
          tasks.add("tests", tests::run);
        }
        tasks.add("sweep", snapshots::sweep);
        new CountDownLatch(1).await();
      } finally {
        tasks.stop(new Termination(settings, mongod, mongods, foreign, repository, follower, work));
      }
    }
  }

  /** The answer is empty if the sidecar does not listen. */
  private String askSidecar(String path, String text) {
    if (settings.sidecar().isEmpty()) {
      return "";
    }
    try {
      SidecarClient.Answer answer = new SidecarClient(settings.sidecar().get()).post(path, text);
      if (!answer.isOk()) {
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
      return answer.isOk()
          ? SnapshotAnswer.parse(answer.text())
          : SnapshotAnswer.failed("the sidecar returned HTTP status " + answer.status());
    }
  }
}
