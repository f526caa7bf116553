package io.setkeeper.mongodb.connection;

import com.mongodb.MongoException;
import com.mongodb.MongoSecurityException;
import com.mongodb.client.MongoClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Authentication to one mongod with the set's key file. It tries each key in the file until the
 * mongod accepts one. The file is read again for each round, because keys are changed. Thread-safe.
 *
 * <p>A session is kept even if no answer came in time: on a busy node authentication can take
 * longer than a command may take, and continues meanwhile.
 */
final class PeerAuthentication implements AutoCloseable {
  private final Path file;
  private final Function<Credentials, Session> open;
  private List<Credentials> untried = List.of();
  private Optional<Session> session = Optional.empty();

  /**
   * @param open opens an authenticated session
   */
  PeerAuthentication(Path file, Function<Credentials, Session> open) {
    this.file = file;
    this.open = open;
  }

  /**
   * Sends a command.
   *
   * @throws MongoException if it is refused or not answered in time, or if the mongod accepts no
   *     key
   */
  <T> T run(Function<MongoClient, T> command) {
    while (true) {
      Session byKey = session();
      try {
        return byKey.run(command);
      } catch (MongoSecurityException e) {
        if (!Failures.isAuthFailure(e) || !isAnotherLeft(byKey)) {
          throw e;
        }
      }
    }
  }

  private synchronized Session session() {
    if (session.isEmpty()) {
      List<Credentials> keys = untried.isEmpty() ? credentials() : untried;
      session = Optional.of(open.apply(keys.getFirst()));
      untried = keys.subList(1, keys.size());
    }
    return session.get();
  }

  private List<Credentials> credentials() {
    try {
      return KeyFile.readCredentials(file);
    } catch (IllegalArgumentException e) {
      throw KeyFile.unusable(String.valueOf(e.getMessage()));
    }
  }

  /** Ends a refused session. Another thread may have done so, and tries the next key already. */
  private synchronized boolean isAnotherLeft(Session refused) {
    if (!session.equals(Optional.of(refused))) {
      return true;
    }
    session = Optional.empty();
    refused.close();
    return !untried.isEmpty();
  }

  /**
   * The answer of a mongod that accepts no key.
   *
   * @param norUser whether it does not accept a user either
   */
  MongoSecurityException refused(boolean norUser) {
    return new KeyFile.Rejected(
        norUser
            ? "it accepts neither the sidecar's user nor the key in " + file
            : "it does not accept the key in " + file);
  }

  /** Ends the session. The next command begins with the first key. */
  @Override
  public synchronized void close() {
    session.ifPresent(Session::close);
    session = Optional.empty();
    untried = List.of();
  }
}
