package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.core.backup.FinalArchiveResult;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.backup.ArchiveRequest;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.BaseBackupProgress;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.MongodAddress;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.DueBackup;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.Schedule;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive of three real mongods, while the third can't supply its own oplog. */
@Tag("releases")
@Needs({Need.MONGOD, Need.RESTIC})
class OplogSourceIT {
  private static final ConditionFactory SOON = await().atMost(Duration.ofMinutes(2));
  private static final int MEGABYTE = 1024 * 1024;

  private final List<Integer> ports = new ArrayList<>();
  private final AtomicReference<BackupReport> report = new AtomicReference<>(BackupReport.NONE);
  private final BackupCatalog catalog = new BackupCatalog(next -> next.ifPresent(report::set));
  @TempDir private Path directory = Path.of("");

  @Test
  @Tag("long")
  void theArchiveContinuesAndIndexBuildsAreNamedUntilHalfOfTheOplogIsWritten() throws Exception {
    try (Background _ = mongod();
        Background _ = mongod();
        Background _ = mongod();
        MongoClient primary = client(0);
        MongoClient member = client(2);
        Mongods mongods = new Mongods(MongodAccess.OPEN, HostPort::host, () -> {})) {
      BackupSettings settings = settings(2);
      Role role = new Role(mongods, settings, new ForeignMembers(settings));
      initiate(primary, role, 3);
      SOON.until(() -> refreshed(role).primary().isPresent());
      Repository repository = repository();
      Archiver archiver = archiver(member, role, repository);
      Thread archiving = Thread.ofVirtual().start(() -> archive(archiver));
      try {
        SOON.until(() -> archiver.active().isPresent());
        BaseBackupAttempt attempt =
            new BaseBackupAttempt(
                role.duty().orElseThrow(),
                settings,
                member,
                role,
                repository,
                catalog,
                archiver,
                new Retries(Duration.ofDays(1), directory.resolve("failed")));

        lockForLong(attempt, primary);

        SOON.until(() -> orders(member).listIndexes().into(new ArrayList<>()).size() == 2);
        SOON.until(() -> refreshed(role).ahead().isEmpty());
        awaitArchivedWrite(attempt.set(), primary);
        assertThat(lock().held()).isFalse();
        assertThat(catalog.backups().segments())
            .as("the archive has no gap")
            .allSatisfy(it -> assertThat(it.from()).isEqualTo(first()));
      } finally {
        archiving.interrupt();
        archiving.join();
      }
    }
  }

  @Test
  void aMemberContinuesTheArchiveWithoutAGapAfterItsInitialSync() throws Exception {
    try (Background _ = mongod();
        Background _ = mongod();
        Background _ = mongod();
        MongoClient primary = client(0);
        MongoClient former = client(1);
        MongoClient added = client(2);
        Mongods mongods = new Mongods(MongodAccess.OPEN, HostPort::host, () -> {})) {
      Role first = new Role(mongods, settings(1), new ForeignMembers(settings(1)));
      initiate(primary, first, 2);
      Repository repository = repository();
      archiveAWrite(archiver(former, first, repository), primary);
      OpTime end = catalog.backups().segments().getLast().to();
      var _ = write(primary, 1);

      primary.getDatabase("admin").runCommand(withTheThirdMember(primary));
      Role next = new Role(mongods, settings(2), new ForeignMembers(settings(2)));
      SOON.until(() -> write(primary, 1), _ -> refreshed(next).duty().isPresent());
      SOON.ignoreExceptions().until(() -> OplogTail.newest(added).isPresent());
      assertThat(OplogTail.has(added, end)).isFalse();
      assertAsksThePrimaryAgain(added, end);
      archiveAWrite(archiver(added, next, repository), primary);

      assertThat(catalog.backups().segments().getLast().from())
          .as("the start of the new member's part of the archive")
          .isEqualTo(end);
      assertCompletesAnArchiveAtShutdown(repository, added, end, write(primary, 1));
      assertLeavesNoGapBeforeANewBaseBackup(repository, primary);
    }
  }

  /**
   * The members 0 and 1 are the old site, 2 is its standby, and 3 is the old site after a rejoin.
   */
  @Test
  @Tag("long")
  void aRejoinedSiteBeginsANewArchiveAfterItsDivergedWrites() throws Exception {
    Repository repository = repository();
    try (Mongods mongods = new Mongods(MongodAccess.OPEN, HostPort::host, () -> {})) {
      archiveAWriteThatTheStandbyLacks(mongods, repository);
      OplogSegment diverged = catalog.backups().segments().getLast();
      try (Background _ = mongod(2);
          Background _ = mongod();
          MongoClient promoted = client(2);
          MongoClient rejoined = client(3)) {
        SOON.until(
            () -> mongods.raiseTerm(settings(2).mongod(), 1_000_000) instanceof Outcome.Done);
        Document config = withTheThirdMember(promoted).append("force", true);
        config
            .get("replSetReconfig", Document.class)
            .put(
                "members",
                List.of(
                    member(2).append("priority", 1),
                    member(3).append("votes", 0).append("hidden", true)));
        promoted.getDatabase("admin").runCommand(config);
        Role role = new Role(mongods, settings(3), new ForeignMembers(settings(3)));
        SOON.ignoreExceptions()
            .until(() -> write(promoted, 1), _ -> refreshed(role).duty().isPresent());
        SOON.ignoreExceptions().until(() -> OplogTail.newest(rejoined).isPresent());

        archiveAWrite(archiver(rejoined, role, repository), promoted);
      }

      BaseBackup base = new BaseBackup("base", diverged.set(), diverged.from());
      Backups backups = repository.list().plus(base);
      assertThat(backups.reach(base)).isEqualTo(diverged.to());
      assertThat(
              DueBackup.why(
                  backups,
                  base.set(),
                  new Schedule(Duration.ofDays(1), ZoneOffset.UTC),
                  Instant.now()))
          .get()
          .asString()
          .contains("gap");
    }
  }

  private void archiveAWriteThatTheStandbyLacks(Mongods mongods, Repository repository)
      throws Exception {
    try (Background _ = mongod();
        Background _ = mongod();
        MongoClient primary = client(0);
        MongoClient secondary = client(1)) {
      try (Background _ = mongod();
          MongoClient standby = client(2)) {
        initiate(primary, new Role(mongods, settings(2), new ForeignMembers(settings(2))), 3);
        SOON.ignoreExceptions()
            .until(
                () -> standby.getDatabase("admin").runCommand(new Document("fsync", 1)), _ -> true);
      }
      Role role = new Role(mongods, settings(1), new ForeignMembers(settings(1)));
      SOON.until(() -> refreshed(role).duty().isPresent());
      archiveAWrite(archiver(secondary, role, repository), primary);
    }
  }

  /** Uses another set's name, whose archive still ends before the member's oplog begins. */
  private void assertCompletesAnArchiveAtShutdown(
      Repository repository, MongoClient member, OpTime end, OpTime last) throws Exception {
    String set = "6b06ee4c1e690628ad44c896";
    Path files = Files.createDirectory(directory.resolve("base"));
    Files.writeString(files.resolve("data"), "data");
    BaseBackup base = repository.save(files, set, end, Optional.empty());
    SOON.until(() -> OplogTail.hasHere(member, last));

    WriteStop.Result stop = new WriteStop.Result(last, Optional.of(Instant.now()));
    Path spool = directory.resolve("final");
    Supplier<MongoClient> silent =
        () -> {
          throw new MongoException("no answer");
        };
    MongodAddress address = new MongodAddress(settings(0).mongod(), "deleted.invalid");
    Supplier<MongoClient> primary = () -> Agent.remote(address, MongodAccess.OPEN);

    FinalArchiveResult alone =
        new FinalArchive(member, List.of(silent), repository, set, spool).run(stop, Backups.NONE);
    FinalArchiveResult result =
        new FinalArchive(member, List.of(silent, primary), repository, set, spool)
            .run(stop, Backups.NONE);

    assertThat(alone.message()).contains("are missing", "no member that answers");
    assertThat(result.isComplete()).as(result.message()).isTrue();
    Backups backups = repository.list();
    assertThat(backups.reach(base)).isEqualTo(last);
    assertThat(backups.lastSecond(base)).isGreaterThanOrEqualTo(last.seconds());

    // The member's own part fails after the primary's part, because its last entry does not exist.
    String other = "6b06ee4c1e690628ad44c897";
    BaseBackup otherBase = repository.save(files, other, end, Optional.empty());
    OpTime missing = new OpTime(last.term(), last.seconds() + 3600, 1);
    FinalArchiveResult partial =
        new FinalArchive(member, List.of(primary), repository, other, spool)
            .run(new WriteStop.Result(missing, stop.stoppedAt()), Backups.NONE);

    backups = repository.list();
    assertThat(backups.reach(otherBase)).isBetween(last, OplogTail.newest(member).orElseThrow());
    assertThat(partial.message())
        .contains("after " + Instant.ofEpochSecond(backups.lastSecond(otherBase)));
  }

  /** The set stops after a base backup, and before the archive has reached it. */
  private void assertLeavesNoGapBeforeANewBaseBackup(Repository repository, MongoClient primary)
      throws InterruptedException {
    OplogSegment segment = catalog.backups().segments().getLast();
    Path files = directory.resolve("base");
    BaseBackup earlier = repository.save(files, segment.set(), segment.to(), Optional.empty());
    var _ = repository.save(files, segment.set(), write(primary, 1), Optional.empty());
    OpTime last = write(primary, 1);

    FinalArchiveResult result =
        new FinalArchive(primary, List.of(), repository, segment.set(), directory.resolve("final"))
            .run(new WriteStop.Result(last, Optional.of(Instant.now())), Backups.NONE);

    assertThat(result.isComplete()).as(result.message()).isTrue();
    assertThat(repository.list().reach(earlier)).isEqualTo(last);
  }

  /** The first connection fails. Choosing the member's own oplog then would record a gap. */
  private void assertAsksThePrimaryAgain(MongoClient member, OpTime end)
      throws InterruptedException {
    AtomicInteger attempts = new AtomicInteger();
    OplogSource source =
        new OplogSource(
            member,
            Optional::empty,
            () -> List.of(settings(0).mongod()),
            _ -> {
              if (attempts.incrementAndGet() == 1) {
                throw new MongoException("no answer");
              }
              return client(0);
            });
    try (OplogSource.Chosen chosen = source.after(Optional.of(end))) {
      assertThat(OplogTail.has(chosen.mongod(), end)).isTrue();
      assertThat(attempts).hasValue(2);
    }
  }

  private Document withTheThirdMember(MongoClient primary) {
    Document config =
        primary
            .getDatabase("admin")
            .runCommand(new Document("replSetGetConfig", 1))
            .get("config", Document.class);
    List<Document> members = new ArrayList<>(config.getList("members", Document.class));
    members.add(member(2));
    config.append("members", members).append("version", config.getInteger("version") + 1);
    return new Document("replSetReconfig", config);
  }

  private void archiveAWrite(Archiver archiver, MongoClient primary) throws InterruptedException {
    Thread archiving = Thread.ofVirtual().start(() -> archive(archiver));
    try {
      String set = SOON.until(archiver::active, Optional::isPresent).orElseThrow();
      awaitArchivedWrite(set, primary);
    } finally {
      archiving.interrupt();
      archiving.join();
    }
  }

  private BackupSettings settings(int member) {
    return new BackupSettings(
        Map.of(BackupSettings.PORT, ports.get(member).toString(), "HOSTNAME", "mongo-" + member));
  }

  private Repository repository() throws InterruptedException {
    Repository repository =
        new Repository(
            Map.of(
                "RESTIC_REPOSITORY", directory.resolve("repository").toString(),
                "RESTIC_PASSWORD", "secret",
                "PATH", System.getenv("PATH")),
            "shop/mongo",
            directory.resolve("restic"));
    repository.create();
    return repository;
  }

  /** It saves only on request. */
  private Archiver archiver(MongoClient member, Role role, Repository repository) {
    OplogSource source =
        new OplogSource(
            member,
            role::ahead,
            role::others,
            it -> Agent.remote(MongodAddress.of(it), MongodAccess.OPEN));
    return new Archiver(
        OplogReader.of(source, role, directory.resolve("oplog")),
        role,
        new ResticStore(repository),
        catalog,
        Duration.ofDays(1),
        InstantSource.system());
  }

  private void lockForLong(BaseBackupAttempt attempt, MongoClient primary) {
    BaseBackupAttempt.LockedWork slowCopy =
        shouldContinue -> {
          OpTime during = write(primary, 1);
          attempt.archiver().hurry(during);
          awaitArchived(attempt.set(), during);
          assertThat(OplogTail.newestHere(attempt.mongod())).isLessThan(during);

          var _ =
              CompletableFuture.runAsync(() -> orders(primary).createIndex(new Document("a", 1)));
          SOON.until(() -> lock().builds().equals("shop.orders"));
          assertThat(lock().held()).isTrue();

          assertThatThrownBy(attempt::begin).hasMessageContaining("too far behind");

          var _ = write(primary, 20 * MEGABYTE);
          assertThat(shouldContinue.getAsBoolean()).isTrue();
          SOON.until(() -> write(primary, MEGABYTE), _ -> !shouldContinue.getAsBoolean());
          return true;
        };

    assertThatThrownBy(() -> attempt.whileLocked(slowCopy))
        .isInstanceOf(BackupFailure.class)
        .hasMessageContaining("half of the primary's oplog of 60 MB", "a larger oplog");
  }

  private OpTime first() {
    return catalog.backups().segments().getFirst().from();
  }

  private BaseBackupProgress.Lock lock() {
    return Optional.ofNullable(report.get()).flatMap(it -> it.progress().lock()).orElseThrow();
  }

  private void awaitArchivedWrite(String set, MongoClient primary) {
    OpTime entry = write(primary, 1);
    primary.getDatabase("admin").runCommand(ArchiveRequest.command());
    awaitArchived(set, entry);
  }

  private void awaitArchived(String set, OpTime entry) {
    SOON.until(() -> catalog.backups().archived(set).orElse(OpTime.NONE).compareTo(entry) >= 0);
  }

  private static void archive(Archiver archiver) {
    try {
      archiver.run(new SystemThreads());
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  /** Writes so many bytes, and returns the newest entry of the oplog. */
  private static OpTime write(MongoClient primary, int bytes) {
    for (int left = bytes; left > 0; left -= MEGABYTE) {
      orders(primary).insertOne(new Document("scan", new byte[Math.min(left, MEGABYTE)]));
    }
    return OplogTail.newestHere(primary);
  }

  private static MongoCollection<Document> orders(MongoClient mongod) {
    return mongod.getDatabase("shop").getCollection("orders");
  }

  private static Role refreshed(Role role) {
    role.refresh();
    return role;
  }

  private void initiate(MongoClient primary, Role role, int members) {
    Document config =
        new Document("_id", "rs0")
            .append("members", IntStream.range(0, members).mapToObj(this::member).toList());
    SOON.ignoreExceptions()
        .until(
            () -> primary.getDatabase("admin").runCommand(new Document("replSetInitiate", config)),
            _ -> true);
    SOON.until(() -> refreshed(role).duty().isPresent());
    SOON.ignoreExceptions().until(() -> write(primary, 1), _ -> true);
  }

  private Document member(int id) {
    return new Document("_id", id)
        .append("host", "127.0.0.1:" + ports.get(id))
        .append("priority", id == 0 ? 1 : 0);
  }

  private MongoClient client(int member) {
    return MongoClients.create(
        "mongodb://127.0.0.1:%d/?directConnection=true&w=majority".formatted(ports.get(member)));
  }

  private Background mongod() throws IOException {
    ports.add(ClosedPort.free());
    return mongod(ports.size() - 1);
  }

  private Background mongod(int member) throws IOException {
    Path data = directory.resolve("member-" + member);
    return BareMongod.start(
        data, ports.get(member), "--replSet=rs0", "--bind_ip=127.0.0.1", "--oplogSize=60");
  }
}
