package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.backup.SeedAnswer;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Pod;
import io.setkeeper.mongodb.connection.Replies;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/**
 * The requests of empty members to be seeded, and the sidecar's answers. The init container has no
 * access to the API server, so the two meet in the unreplicated database {@code local} of the
 * sidecar's mongod, where only a client with the set's credentials can write.
 *
 * <p>Every method but {@link #reply} throws {@link MongoException} if its command fails. On a
 * locked mongod, a write fails after half a second.
 */
public record SeedRequests(BackupLock.Member member) {
  /** The collection in {@code local}. */
  public static final String COLLECTION = "setkeeper.seed";

  private static final String OPTIONS = "options";
  private static final int MAX_MILLIS = 500;

  /** Makes a request. Repeating it for the same pod UID keeps the answer. */
  public void ask(String pod, String uid) {
    delete(id(pod).append("uid", new BsonDocument("$ne", new BsonString(uid))));
    update(id(pod), new BsonDocument("$set", new BsonDocument("uid", new BsonString(uid))), true);
  }

  /** The sidecar's latest answer; empty until there is one. */
  public Optional<SeedAnswer> answer(String pod) {
    return find(id(pod)).flatMap(SeedRequests::answerIn);
  }

  /** The options of the pod's mongod, as the sidecar has added them to its permission. */
  public FileOptions options(String pod) {
    return FileOptions.parse(find(id(pod)).flatMap(it -> Replies.text(it, OPTIONS)).orElse(""));
  }

  public void withdraw(String pod) {
    delete(id(pod));
  }

  /** Whether this pod has made a request. That of an earlier pod of its name does not count. */
  public boolean hasAsked(Pod pod) {
    return find(request(pod)).isPresent();
  }

  /**
   * Answers the pod's request, unless it is withdrawn or has this answer.
   *
   * @param decide is given the {@code _id}s of the members with {@code buildIndexes: false}
   */
  public void reply(
      Pod pod, FileOptions options, Function<Set<Integer>, Optional<SeedAnswer>> decide) {
    try {
      decide.apply(membersWithoutIndexes()).ifPresent(answer -> store(pod, answer, options));
    } catch (MongoException e) {
      // The next pass tries again.
    }
  }

  private void store(Pod pod, SeedAnswer answer, FileOptions options) {
    BsonDocument answered =
        switch (answer) {
          case SeedAnswer.Granted(HostPort host) ->
              request(pod)
                  .append("host", new BsonString(host.toString()))
                  .append(OPTIONS, new BsonString(options.text()));
          case SeedAnswer.Refused(String why) ->
              request(pod).append("refusal", new BsonString(why));
        };
    if (!find(id(pod.name())).equals(Optional.of(answered))) {
      update(request(pod), answered, false);
    }
  }

  private Set<Integer> membersWithoutIndexes() {
    BsonDocument reply =
        member.run("admin", new BsonDocument("replSetGetConfig", new BsonInt32(1)));
    return Replies.documents(reply.getDocument("config"), "members")
        .filter(it -> BsonBoolean.FALSE.equals(it.get("buildIndexes")))
        .map(Replies::memberId)
        .collect(Collectors.toSet());
  }

  private static Optional<SeedAnswer> answerIn(BsonDocument request) {
    if (request.get("refusal") instanceof BsonString why) {
      return Optional.of(new SeedAnswer.Refused(why.getValue()));
    }
    return request.get("host") instanceof BsonString host
        ? Optional.of(new SeedAnswer.Granted(HostPort.parse(host.getValue())))
        : Optional.empty();
  }

  private static BsonDocument id(String pod) {
    return new BsonDocument("_id", new BsonString(pod));
  }

  private static BsonDocument request(Pod pod) {
    return id(pod.name()).append("uid", new BsonString(pod.uid()));
  }

  private Optional<BsonDocument> find(BsonDocument filter) {
    BsonDocument reply = member.run("local", command("find").append("filter", filter));
    return Replies.documents(reply.getDocument("cursor"), "firstBatch").findFirst();
  }

  private void update(BsonDocument filter, BsonDocument to, boolean upsert) {
    write(
        "update",
        new BsonDocument("q", filter).append("u", to).append("upsert", new BsonBoolean(upsert)));
  }

  private void delete(BsonDocument filter) {
    write("delete", new BsonDocument("q", filter).append("limit", new BsonInt32(1)));
  }

  private void write(String name, BsonDocument statement) {
    BsonDocument command =
        command(name)
            .append(name + "s", new BsonArray(List.of(statement)))
            .append("writeConcern", new BsonDocument("w", new BsonInt32(1)));
    if (member.run("local", command).get("writeErrors") instanceof BsonArray errors) {
      throw new MongoException(errors.getFirst().asDocument().getString("errmsg").getValue());
    }
  }

  private static BsonDocument command(String name) {
    return new BsonDocument(name, new BsonString(COLLECTION))
        .append("maxTimeMS", new BsonInt32(MAX_MILLIS));
  }
}
