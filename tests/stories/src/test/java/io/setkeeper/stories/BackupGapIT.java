package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An oplog that rolls over while nothing archives it. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
class BackupGapIT {
  @TempDir private Path folder = Path.of("");

  @Test
  void theGapIsToldAndRefusedAndTheSecondsAroundItCanBeRead() throws IOException {
    BackedUpSet set = BackedUpSet.in(folder);
    Path file = set.modernized().resolve("statefulset-mongo.yaml");
    Files.writeString(
        file, Files.readString(file).replaceFirst("( +- )rs0\n", "$0$1--oplogSize=10\n"));
    try {
      set.up(Cli.MONGOD, "-f", String.valueOf(file.getParent()));
      Instant before = set.order("before");
      set.awaitArchived(before);
      long backup = Status.pid(Status.of(set.setkeeper()), "mongo-2", "backup");

      BackedUpSet.run("sh", "-c", "kill -STOP " + backup);
      Instant inTheGap = set.order("in the gap");
      writeUntilTheOplogLacks(set, inTheGap);
      BackedUpSet.run("sh", "-c", "kill -KILL " + backup);

      set.awaitBackup(it -> it.at("/restorable/from").asLong(0) > inTheGap.getEpochSecond());
      assertThat(set.setkeeper().run("status").out()).contains("The archive has a gap after");
      assertThat(set.setkeeper().run("restore", "--to", inTheGap.toString()).out())
          .contains("can't be restored to", ", and from");
      assertThat(set.ordersAt(before)).containsExactly("before");
      assertThat(set.ordersAt(set.order("after"))).contains("before", "in the gap", "after");
    } finally {
      set.down();
    }
  }

  /** mongod shortens its oplog only after a checkpoint, which it makes once a minute. */
  private static void writeUntilTheOplogLacks(BackedUpSet set, Instant second) {
    try (MongoClient client = set.client();
        MongoClient member = set.client(2)) {
      await()
          .atMost(Duration.ofMinutes(5))
          .pollInterval(Duration.ofSeconds(2))
          .until(
              () -> {
                if (BackedUpSet.isLocked(member)) {
                  // The process was stopped during a copy.
                  member.getDatabase("admin").runCommand(new Document("fsyncUnlock", 1));
                }
                client
                    .getDatabase("shop")
                    .getCollection("scans")
                    .insertOne(new Document("scan", new byte[1024 * 1024]));
                return oldestSecond(member) > second.getEpochSecond();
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
