package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.oplog.ArchivedOplog;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.backup.oplog.Spool;
import io.setkeeper.core.backup.ArchiveInterval;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.S3Server;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive of a real mongod's oplog, while S3 answers with 503. */
@Tag("long")
@Needs({Need.MONGOD, Need.RESTIC, Need.S3})
class ArchiveOutageIT {
  private static final String SET = "6b06ee4c1e690628ad44c896";
  private static final int MEGABYTE = 1024 * 1024;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final ConditionFactory SOON = await().atMost(TIMEOUT);
  private final AtomicLong disk = new AtomicLong(1000L * MEGABYTE);
  private volatile String said = "";
  private final BackupCatalog catalog =
      new BackupCatalog(report -> said = report.map(BackupReport::trouble).orElse(""));
  @TempDir private Path directory = Path.of("");

  @Test
  void theOplogCollectsOnTheDiskWithinItsRoomAndIsSavedWholeAfterwards() throws Exception {
    int port = ClosedPort.free();
    Path files = Files.createDirectories(directory.resolve("oplog"));
    try (Background _ = mongod(port);
        S3Server s3 = S3Server.start();
        MongoClient mongod =
            MongoClients.create("mongodb://127.0.0.1:%d/?directConnection=true".formatted(port))) {
      mongod.getDatabase("admin").runCommand(Document.parse(BareMongod.initiation("rs0", port)));
      BareMongod.awaitPrimary(mongod, TIMEOUT);
      Map<String, String> environment = new HashMap<>(s3.variables("shop"));
      environment.put("RESTIC_PASSWORD", "secret");
      Repository repository =
          new Repository(environment, "shop/mongo", directory.resolve("restic"));
      repository.create();
      catalog.begin(Backups.NONE, Optional.of(SET));
      OpTime first = write(mongod, 0, 1);
      ArchiveTrouble trouble = new ArchiveTrouble(catalog);
      Spool spool = new Spool(files, 8 * MEGABYTE);
      OplogReader reader =
          new OplogReader(
              new OplogSource(mongod, Optional::empty, List::of, _ -> mongod),
              spool,
              Optional.of(first),
              () -> true,
              () -> disk.get() - DiskSpace.used(files),
              trouble);
      SetArchive archive =
          new SetArchive(
              SET,
              reader.start(),
              new ResticStore(repository),
              catalog,
              trouble,
              ArchiveInterval.DEFAULT,
              InstantSource.system());
      try {
        SOON.until(() -> archive.holdsBack(first));
        s3.setAvailable(false);
        FutureTask<Boolean> save = new FutureTask<>(archive::save);
        Thread.ofVirtual().start(save);
        SOON.until(() -> said.contains("503"));
        OpTime last = write(mongod, 1, 121);
        SOON.until(() -> archive.holdsBack(last));
        assertThat(DiskSpace.used(files)).isGreaterThan(11L * MEGABYTE);

        disk.set(5L * MEGABYTE);
        SOON.until(() -> DiskSpace.used(files) < 7L * MEGABYTE);

        s3.setAvailable(true);
        var _ = save.get();
        SOON.pollInSameThread()
            .until(() -> {
              var _ = archive.feed().isSaved() || archive.save();
              return catalog.backups().reach(new BaseBackup("", SET, first)).compareTo(last) >= 0;
            });
        assertThat(said).isEmpty();
        assertThat(orders(repository, first, last))
            .isEqualTo(IntStream.range(1, 121).boxed().toList());
      } finally {
        archive.feed().end();
      }
    }
  }

  private Background mongod(int port) throws Exception {
    return BareMongod.start(
        directory.resolve("member"),
        port,
        "--replSet=rs0",
        "--bind_ip=127.0.0.1",
        "--oplogSize=100");
  }

  /** Writes orders of 100 kB, and returns the newest entry of the oplog. */
  private static OpTime write(MongoClient mongod, int from, int until) {
    for (int id = from; id < until; id++) {
      mongod
          .getDatabase("shop")
          .getCollection("orders")
          .insertOne(new Document("_id", id).append("text", "x".repeat(MEGABYTE / 10)));
    }
    return OplogTail.newestHere(mongod);
  }

  private List<Integer> orders(Repository repository, OpTime first, OpTime last) throws Exception {
    List<Path> fetched = new ArrayList<>();
    Limit limit = Limit.at(last);
    for (OplogSegment segment :
        repository.list().plan(new BaseBackup("", SET, first), limit).orElseThrow().segments()) {
      fetched.add(directory.resolve(segment.id()));
      repository.restore(segment.id(), fetched.getLast());
    }
    List<Integer> orders = new ArrayList<>();
    var _ =
        new ArchivedOplog(fetched, limit)
            .read(
                first,
                entry -> {
                  if (entry.getString("ns").getValue().equals("shop.orders")) {
                    orders.add(entry.getDocument("o").getInt32("_id").getValue());
                  }
                });
    return orders;
  }
}
