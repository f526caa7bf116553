package io.setkeeper.mongodb.vitals;

import static io.setkeeper.mongodb.connection.Replies.integer;
import static io.setkeeper.mongodb.connection.Replies.section;
import static io.setkeeper.mongodb.connection.Replies.text;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.vitals.IndexBuild;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.CurrentOperations;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonNumber;
import org.bson.BsonString;

/** The commands about one member's unfinished index builds. */
public record IndexBuildCommands(Commands mongod) {
  /** A build's thread counts as idle. The limit keeps the member's report small. */
  private static final String BUILDS =
      """
      [{$currentOp: {allUsers: true, idleConnections: true}},
       {$match: {desc: {$regex: '^IndexBuildsCoordinator'}, 'command.indexes': {$exists: true}}},
       {$sort: {secs_running: -1}}, {$limit: 10},
       {$project: {ns: 1, msg: 1, progress: 1, secs_running: 1, command: 1}}]
      """;

  /** The oldest builds; none if mongod refuses to list them, and empty if it does not answer. */
  public Optional<List<IndexBuild>> list() {
    try {
      List<BsonDocument> all =
          mongod.isGuest() ? List.of() : CurrentOperations.read(mongod, BUILDS);
      return Optional.of(all.stream().map(IndexBuildCommands::build).toList());
    } catch (MongoException e) {
      return Failures.answered(e) ? Optional.of(List.of()) : Optional.empty();
    }
  }

  /** The message is like {@code Index Build: PHASE Index Build: PHASE: 38/100 38%}. */
  private static IndexBuild build(BsonDocument operation) {
    BsonDocument command = section(operation, "command");
    String[] message = text(operation, "msg").orElse("").split("Index Build: ", -1);
    return new IndexBuild(
        text(operation, "ns").orElse("."),
        Replies.documents(command, "indexes").flatMap(it -> text(it, "name").stream()).toList(),
        message.length > 1 ? message[1].strip() : "",
        Replies.document(operation, "progress")
            .map(it -> 100 * integer(it, "done", 0) / Math.max(1, integer(it, "total", 1)))
            .map(it -> Math.clamp(it, 0, 100)),
        Duration.ofSeconds(integer(operation, "secs_running", 0)),
        command.containsKey("$db") ? Optional.of(quorum(command)) : Optional.empty());
  }

  private static String quorum(BsonDocument command) {
    return command.get("commitQuorum") instanceof BsonNumber members
        ? Long.toString(members.longValue())
        : text(command, "commitQuorum").orElse(IndexBuild.VOTING_MEMBERS);
  }

  /** Gives a build the default commit quorum, which makes the primary count it again. */
  public Outcome recount(IndexBuild build) {
    BsonArray names = new BsonArray(build.indexes().stream().map(BsonString::new).toList());
    try {
      var _ =
          mongod.execute(
              build.database(),
              new BsonDocument("setIndexCommitQuorum", new BsonString(build.collection()))
                  .append("indexNames", names)
                  .append("commitQuorum", new BsonString(IndexBuild.VOTING_MEMBERS))
                  .append("writeConcern", BsonDocument.parse("{w: 1}")));
      return new Outcome.Done();
    } catch (MongoException e) {
      return Failures.outcome(e);
    }
  }
}
