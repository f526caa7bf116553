package io.setkeeper.e2e.history;

import com.mongodb.MongoException;
import com.mongodb.client.ChangeStreamIterable;
import com.mongodb.client.MongoChangeStreamCursor;
import com.mongodb.client.model.changestream.ChangeStreamDocument;
import io.setkeeper.e2e.history.Event.Change;
import io.setkeeper.e2e.history.Event.NewStream;
import io.setkeeper.e2e.history.Event.StreamError;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.bson.BsonDocument;
import org.bson.Document;
import org.jspecify.annotations.Nullable;

/**
 * The consumer of the lists' change stream. As the manual says, it opens the stream again with its
 * resume token after an error, and discards the token after an in-place restore.
 */
final class Follower {
  private static final Duration PAUSE_AFTER_ERROR = Duration.ofMillis(500);

  private final Consumer<Event> out;
  private final AtomicBoolean discardsToken = new AtomicBoolean();
  private volatile boolean stopsAtBarrier;
  private boolean isDone;
  private @Nullable BsonDocument token;
  private @Nullable MongoChangeStreamCursor<ChangeStreamDocument<Document>> cursor;

  /** The client to which the cursor belongs. */
  private @Nullable Client owner;

  Follower(Consumer<Event> out) {
    this.out = out;
  }

  /** May be called by any thread. */
  void discardToken() {
    discardsToken.set(true);
  }

  /** May be called by any thread. */
  void stopAtTheNextBarrier() {
    stopsAtBarrier = true;
  }

  boolean isDone() {
    return isDone;
  }

  /** Reports the next change, if one comes within a second. */
  void step(Client client) {
    if (discardsToken.getAndSet(false)) {
      closeCursor();
      token = null;
    }
    try {
      if (cursor == null || !client.equals(owner)) {
        cursor = open(client);
        owner = client;
      }
      ChangeStreamDocument<Document> change = cursor.tryNext();
      if (change != null) {
        report(change);
      }
      if (token == null) {
        out.accept(new NewStream(System.currentTimeMillis()));
      }
      token = Objects.requireNonNull(cursor.getResumeToken());
    } catch (MongoException e) {
      out.accept(new StreamError(System.currentTimeMillis(), e.toString()));
      closeCursor();
      LockSupport.parkNanos(PAUSE_AFTER_ERROR.toNanos());
    }
  }

  private MongoChangeStreamCursor<ChangeStreamDocument<Document>> open(Client client) {
    ChangeStreamIterable<Document> changes = client.changes();
    return (token == null ? changes : changes.resumeAfter(token)).cursor();
  }

  private void closeCursor() {
    if (cursor != null) {
      cursor.close();
      cursor = null;
    }
  }

  private void report(ChangeStreamDocument<Document> change) {
    String key = Objects.requireNonNull(change.getDocumentKey()).getString("_id").getValue();
    if (key.equals(Client.BARRIER)) {
      isDone = stopsAtBarrier;
      return;
    }
    Document inserted = change.getFullDocument();
    BsonDocument fields =
        inserted != null
            ? inserted.toBsonDocument()
            : Objects.requireNonNull(change.getUpdateDescription()).getUpdatedFields();
    long number = Objects.requireNonNull(fields).getInt64(Client.LAST).longValue();
    out.accept(new Change(System.currentTimeMillis(), key, number));
  }
}
