package io.setkeeper.mongodb.connection;

import com.mongodb.MongoException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.client.MongoClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/**
 * The driver's client for one mongod, with a connection that is opened only once.
 *
 * <p>On a busy node, TLS and authentication take longer than a command may take. The driver drops a
 * connection whose command has timed out. Each command would then start TLS and authentication
 * again, and none would ever be answered. So the connection is opened on a thread of its own.
 * Commands wait for it within their time limit, and the next command finds it further on.
 */
final class Session implements AutoCloseable {
  private static final BsonDocument PING = new BsonDocument("ping", new BsonInt32(1));

  private final MongoClient client;
  private final Duration timeout;
  private Optional<CompletableFuture<BsonDocument>> opening = Optional.empty();
  private boolean open;

  /**
   * @param timeout how long a command waits for the connection
   */
  Session(MongoClient client, Duration timeout) {
    this.client = client;
    this.timeout = timeout;
  }

  /**
   * Sends a command.
   *
   * @throws MongoException if it is refused or not answered in time
   */
  <T> T run(Function<MongoClient, T> command) {
    Optional<CompletableFuture<BsonDocument>> awaited = opening();
    if (awaited.isPresent()) {
      await(awaited.get());
    }
    try {
      return command.apply(client);
    } catch (MongoTimeoutException e) {
      lost();
      throw e;
    }
  }

  private synchronized Optional<CompletableFuture<BsonDocument>> opening() {
    if (open) {
      return Optional.empty();
    }
    if (opening.isEmpty()) {
      CompletableFuture<BsonDocument> begun = new CompletableFuture<>();
      opening = Optional.of(begun);
      Thread.ofVirtual().name("login").start(() -> open(begun));
    }
    return opening;
  }

  private void open(CompletableFuture<BsonDocument> begun) {
    try {
      BsonDocument reply = client.getDatabase("admin").runCommand(PING, BsonDocument.class);
      ended(true);
      begun.complete(reply);
    } catch (RuntimeException | Error e) {
      ended(false);
      begun.completeExceptionally(e);
    }
  }

  private synchronized void ended(boolean isOpen) {
    open = isOpen;
    opening = Optional.empty();
  }

  private synchronized void lost() {
    open = false;
  }

  private void await(CompletableFuture<BsonDocument> begun) {
    try {
      BsonDocument ignored = begun.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new MongoTimeoutException("it has not responded to the authentication request yet");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MongoTimeoutException("interrupted");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof MongoException refused
          ? refused
          : new CompletionException(e.getCause());
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
