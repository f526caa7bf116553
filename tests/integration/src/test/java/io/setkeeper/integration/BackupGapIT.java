package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.Signals;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An oplog that rolls over while nothing archives it. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
class BackupGapIT {
  @RegisterExtension
  private final TestSet set =
      TestSet.inSandbox().mongodOption("--oplogSize=10").backups(BackupsBy.UP).build();

  @Test
  void theGapIsToldAndRefusedAndTheSecondsAroundItCanBeRead() {

    Instant before = set.orders().add("before");
    set.backups().awaitArchived(before);
    long backup = Status.pid(Status.of(set.cli()), "mongo-2", "backup");

    Signals.sendIfAlive("STOP", backup);
    Instant inTheGap = set.orders().add("in the gap");
    writeUntilAllOplogsLack(inTheGap);
    Signals.sendIfAlive("KILL", backup);

    set.backups().await(it -> it.at("/restorable/from").asLong(0) > inTheGap.getEpochSecond());
    assertThat(set.cli().run("status").out()).contains("The archive has a gap after");
    assertThat(set.cli().run("restore", "--to", inTheGap.toString()).out())
        .contains("can't be restored to", ", and from");
    assertThat(set.orders().idsAt(before)).containsExactly("before");
    assertThat(set.orders().idsAt(set.orders().add("after")))
        .contains("before", "in the gap", "after");
  }

  /** mongod shortens its oplog only after a checkpoint, which it makes once a minute. */
  private void writeUntilAllOplogsLack(Instant second) {
    try (MongoClient client = set.connect();
        MongoClient first = set.connect(0);
        MongoClient other = set.connect(1);
        MongoClient member = set.connect(2)) {
      await()
          .atMost(Duration.ofMinutes(5))
          .pollInterval(Duration.ofSeconds(2))
          .until(() -> {
            if (Backups.isLocked(member)) {
              // The process was stopped during a base backup.
              member.getDatabase("admin").runCommand(new Document("fsyncUnlock", 1));
            }
            client
                .getDatabase("shop")
                .getCollection("scans")
                .insertOne(new Document("scan", new byte[1024 * 1024]));
            return Stream.of(first, other, member)
                .allMatch(it -> oldestSecond(it) > second.getEpochSecond());
          });
    }
  }

  private static long oldestSecond(MongoClient member) {
    return member
        .getDatabase("local")
        .getCollection("oplog.rs")
        .find()
        .limit(1)
        .map(entry -> entry.get("ts", BsonTimestamp.class).getTime())
        .into(new ArrayList<>())
        .getFirst();
  }
}
