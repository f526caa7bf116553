package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.CopyProgress;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.core.ConditionFactory;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lock that lasts as long as the test needs, on the third of three real mongods. */
@Tag("long")
@Tag("releases")
@Needs({Need.MONGOD, Need.RESTIC})
class LongLockIT {
  private static final ConditionFactory SOON = await().atMost(Duration.ofMinutes(2));
  private static final int MEGABYTE = 1024 * 1024;

  private final List<Integer> ports = new ArrayList<>();
  private final AtomicReference<BackupReport> report = new AtomicReference<>(BackupReport.NONE);
  private final BackupCatalog catalog = new BackupCatalog(next -> next.ifPresent(report::set));
  @TempDir private Path folder = Path.of("");

  @Test
  void theArchiveGoesOnAndIndexBuildsAreNamedUntilHalfOfTheOplogIsWritten() throws Exception {
    try (Background _ = mongod();
        Background _ = mongod();
        Background _ = mongod();
        MongoClient primary = client(0);
        MongoClient member = client(2);
        Mongods mongods = new Mongods(MongodAccess.OPEN, HostPort::host, () -> {})) {
      BackupSettings settings =
          new BackupSettings(
              Map.of(BackupSettings.PORT, ports.get(2).toString(), "HOSTNAME", "mongo-2"));
      Role role = new Role(mongods, settings.mongod(), new ForeignMembers(settings));
      initiate(primary, role);
      SOON.ignoreExceptions().until(() -> write(primary, 1), _ -> true);
      Repository repository =
          new Repository(
              Map.of(
                  "RESTIC_REPOSITORY", folder.resolve("repository").toString(),
                  "RESTIC_PASSWORD", "secret",
                  "PATH", System.getenv("PATH")),
              "shop/mongo",
              folder.resolve("restic"));
      repository.create();
      Archiver archiver =
          new Archiver(
              new OplogSource(member, role::ahead, it -> Agent.remote(it, MongodAccess.OPEN)),
              role,
              repository,
              catalog,
              folder.resolve("oplog"));
      Thread archiving = Thread.ofVirtual().start(() -> archive(archiver));
      try {
        SOON.until(() -> archiver.active().isPresent());
        CopyAttempt attempt =
            new CopyAttempt(
                role.duty().orElseThrow(),
                settings,
                member,
                role,
                repository,
                catalog,
                archiver,
                new Retries(Duration.ofDays(1), folder.resolve("failed")));

        lockForLong(attempt, primary);

        SOON.until(() -> orders(member).listIndexes().into(new ArrayList<>()).size() == 2);
        SOON.until(() -> refreshed(role).ahead().isEmpty());
        awaitArchived(attempt, write(primary, 1));
        assertThat(lock().held()).isFalse();
        assertThat(catalog.backups().stretches())
            .as("the archive has no gap")
            .allSatisfy(it -> assertThat(it.from()).isEqualTo(first()));
      } finally {
        archiving.interrupt();
        archiving.join();
      }
    }
  }

  private void lockForLong(CopyAttempt attempt, MongoClient primary) {
    CopyAttempt.LockedWork slowCopy =
        goesOn -> {
          OpTime during = write(primary, 1);
          awaitArchived(attempt, during);
          assertThat(OplogTail.newestHere(attempt.mongod())).isLessThan(during);

          var _ =
              CompletableFuture.runAsync(() -> orders(primary).createIndex(new Document("a", 1)));
          SOON.until(() -> lock().builds().equals("shop.orders"));
          assertThat(lock().held()).isTrue();

          assertThatThrownBy(attempt::begin).hasMessageContaining("too far behind");

          var _ = write(primary, 20 * MEGABYTE);
          assertThat(goesOn.getAsBoolean()).isTrue();
          SOON.until(() -> write(primary, MEGABYTE), _ -> !goesOn.getAsBoolean());
          return true;
        };

    assertThatThrownBy(() -> attempt.whileLocked(slowCopy))
        .isInstanceOf(BackupFailure.class)
        .hasMessageContaining("half of the primary's oplog of 60 MB", "a larger oplog");
  }

  private OpTime first() {
    return catalog.backups().stretches().getFirst().from();
  }

  private CopyProgress.Lock lock() {
    return Optional.ofNullable(report.get()).flatMap(it -> it.progress().lock()).orElseThrow();
  }

  private void awaitArchived(CopyAttempt attempt, OpTime entry) {
    attempt.archiver().hurry(entry);
    SOON.until(
        () -> catalog.backups().archived(attempt.set()).orElse(OpTime.NONE).compareTo(entry) >= 0);
  }

  private static void archive(Archiver archiver) {
    try {
      archiver.run();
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

  private void initiate(MongoClient primary, Role role) {
    String config =
        ("{replSetInitiate: {_id: 'rs0', members: [{_id: 0, host: '127.0.0.1:%d'},"
                + " {_id: 1, host: '127.0.0.1:%d', priority: 0},"
                + " {_id: 2, host: '127.0.0.1:%d', priority: 0}]}}")
            .formatted(ports.toArray());
    SOON.ignoreExceptions()
        .until(() -> primary.getDatabase("admin").runCommand(Document.parse(config)) != null);
    SOON.until(() -> refreshed(role).primary().isPresent());
  }

  private MongoClient client(int member) {
    return MongoClients.create(
        "mongodb://127.0.0.1:%d/?directConnection=true&w=majority".formatted(ports.get(member)));
  }

  private Background mongod() throws IOException {
    try (ClosedPort free = ClosedPort.reserve()) {
      ports.add(free.number());
    }
    return Background.start(
        new ProcessBuilder(
            Need.MONGOD.program().toString(),
            "--replSet=rs0",
            "--bind_ip=127.0.0.1",
            "--nounixsocket",
            "--oplogSize=60",
            "--port=" + ports.getLast(),
            "--dbpath=" + Files.createDirectories(folder.resolve("member-" + ports.size()))));
  }
}
