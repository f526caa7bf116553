package io.setkeeper.standin.store;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.exception.MongoServerError;
import io.setkeeper.standin.store.LogEntry.RetryKey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The replies to each session's latest retryable write. If a driver retries the write, it gets the
 * first attempt's reply. They are part of the replicated state. If there are too many sessions, the
 * one that was unused for longest is removed.
 */
final class Outcomes {
  private static final int MOST_SESSIONS = 10_000;

  private record Session(long transaction, Map<Integer, byte[]> parts) {}

  private final LinkedHashMap<String, Session> sessions = new LinkedHashMap<>();

  /**
   * The reply to an earlier attempt of this write.
   *
   * @throws MongoServerError 225 if the session has already started a later write
   */
  Optional<Document> find(RetryKey key) {
    var session = sessions.get(key.session());
    if (session == null || session.transaction() < key.transaction()) {
      return Optional.empty();
    }
    if (session.transaction() > key.transaction()) {
      throw new MongoServerError(
          225,
          "TransactionTooOld",
          "Retryable write with txnNumber %d is prohibited on session %s because a newer retryable"
                  .formatted(key.transaction(), key.session())
              + " write with txnNumber %d has already started on this session."
                  .formatted(session.transaction()));
    }
    return Optional.ofNullable(session.parts().get(key.part())).map(Bson::decode);
  }

  void remember(RetryKey key, Document reply) {
    var session = sessions.remove(key.session());
    if (session == null || session.transaction() != key.transaction()) {
      session = new Session(key.transaction(), new HashMap<>());
    }
    session.parts().put(key.part(), Bson.encode(reply));
    sessions.put(key.session(), session);
    if (sessions.size() > MOST_SESSIONS) {
      sessions.pollFirstEntry();
    }
  }

  /** One document for each stored reply, beginning with the session that was unused for longest. */
  Stream<Document> dump() {
    return sessions.entrySet().stream()
        .flatMap(
            session ->
                session.getValue().parts().entrySet().stream()
                    .map(
                        part ->
                            new Document("lsid", session.getKey())
                                .append("txn", session.getValue().transaction())
                                .append("part", part.getKey())
                                .append("reply", Bson.decode(part.getValue()))));
  }

  void restore(List<Document> dump) {
    sessions.clear();
    for (var line : dump) {
      remember(
          new RetryKey(
              Fields.text(line, "lsid"),
              Fields.number(line, "txn"),
              (int) Fields.number(line, "part")),
          Fields.document(line, "reply"));
    }
  }
}
