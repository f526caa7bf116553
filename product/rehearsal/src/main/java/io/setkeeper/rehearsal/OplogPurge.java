package io.setkeeper.rehearsal;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.FindOneAndUpdateOptions;
import com.mongodb.client.model.ReturnDocument;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.Updates;
import io.setkeeper.core.vitals.OplogSpec;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.bson.types.ObjectId;

/**
 * The removal of the oplog entries from before a scrub. They have the original documents, which any
 * user who may read a collection could get from a change stream that starts in the past.
 *
 * <p>MongoDB deletes only the entries that exceed the oplog's size. So the oplog gets the smallest
 * size, and is filled with padding, which the server generates and which compresses well.
 */
record OplogPurge(RunningCopy copy, CopyClient client) {
  private static final int MEBIBYTES_PER_WRITE = 4;

  /** mongod truncates the smallest oplog in chunks of about 17 MB. */
  private static final int MEBIBYTES_PER_TRUNCATION = 20;

  /** Doubles four characters twenty times. */
  private static final Document PAD =
      Document.parse(
          "{$set: {pad: {$reduce: {input: {$range: [0, 20]}, initialValue: 'xxxx', in: {$concat: ['$$value', '$$value']}}}}}");

  void run() throws InterruptedException {
    for (MongoSet set : copy.dataSets()) {
      copy.progress().println("Clearing the oplog of " + set.name());
      try (CopyClient direct = CopyClient.open(copy, copy.deployment().open(set))) {
        List<MongoClient> members = direct.openMembers();
        try {
          purge(client.databaseOn(set), members);
        } finally {
          members.forEach(MongoClient::close);
        }
      }
    }
  }

  private void purge(MongoDatabase database, List<MongoClient> members)
      throws InterruptedException {
    // No member falls off the oplog, and each has the script's writes before the copy opens.
    MongoCollection<Document> padding =
        database.getCollection("padding").withWriteConcern(new WriteConcern(members.size()));
    var _ = padding.insertOne(new Document());
    BsonTimestamp scrubbed =
        members.stream().map(it -> entry(it, -1)).max(Comparator.naturalOrder()).orElseThrow();
    List<Document> settings = firstSettings(padding, members);
    members.forEach(it -> admin(it, resize(OplogSpec.MIN_MEBIBYTES, 0)));
    pad(padding, OplogSpec.MIN_MEBIBYTES);
    // mongod keeps the entries since its last checkpoint, and tries again only after more writes.
    copy.progress().println("Waiting for the members' next checkpoint");
    Poll poll = Poll.of(Duration.ofSeconds(4), copy.timeout());
    while (members.stream().anyMatch(it -> entry(it, 1).compareTo(scrubbed) <= 0)) {
      pad(padding, MEBIBYTES_PER_TRUNCATION);
      if (!poll.pause()) {
        throw CommandException.notHealthy(
            "The oplog still has the original documents", "Wait longer: --timeout TIME");
      }
    }
    for (int i = 0; i < members.size(); i++) {
      admin(members.get(i), settings.get(i));
    }
    database.drop();
  }

  private static void pad(MongoCollection<Document> padding, long mebibytes) {
    for (long written = 0; written < mebibytes; written += MEBIBYTES_PER_WRITE) {
      var _ =
          padding.updateOne(
              Filters.eq(new ObjectId()), List.of(PAD), new UpdateOptions().upsert(true));
    }
  }

  /** The time of a member's oldest entry, or of its newest for the direction -1. */
  private static BsonTimestamp entry(MongoClient member, int direction) {
    Document entry =
        member
            .getDatabase("local")
            .getCollection("oplog.rs")
            .find()
            .sort(new Document("$natural", direction))
            .projection(new Document("ts", 1))
            .first();
    return Objects.requireNonNull(entry).get("ts", BsonTimestamp.class);
  }

  /** The settings are stored, because a resumed purge finds the smallest size. */
  private static List<Document> firstSettings(
      MongoCollection<Document> padding, List<MongoClient> members) {
    Document stored =
        padding.findOneAndUpdate(
            Filters.eq("settings"),
            Updates.setOnInsert("members", members.stream().map(OplogPurge::settings).toList()),
            new FindOneAndUpdateOptions().upsert(true).returnDocument(ReturnDocument.AFTER));
    return Objects.requireNonNull(stored).getList("members", Document.class);
  }

  /** The command that gives a member its present settings again. */
  private static Document settings(MongoClient member) {
    Document stats = member.getDatabase("local").runCommand(new Document("collStats", "oplog.rs"));
    Document status = member.getDatabase("admin").runCommand(new Document("serverStatus", 1));
    return resize(
        Math.max(OplogSpec.MIN_MEBIBYTES, stats.get("maxSize", Number.class).longValue() >> 20),
        status.getEmbedded(List.of("oplogTruncation", "oplogMinRetentionHours"), 0.0));
  }

  private static Document resize(long mebibytes, double hours) {
    return new Document("replSetResizeOplog", 1)
        .append("size", (double) mebibytes)
        .append("minRetentionHours", hours);
  }

  private static void admin(MongoClient member, Document command) {
    var _ = member.getDatabase("admin").runCommand(command);
  }
}
