package io.setkeeper.mongodb.connection;

import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import com.mongodb.MongoOperationTimeoutException;
import com.mongodb.MongoSecurityException;
import com.mongodb.MongoSocketOpenException;
import com.mongodb.MongoSocketReadTimeoutException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.ServerAddress;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.MongoDatabase;
import com.mongodb.connection.ServerDescription;
import com.mongodb.connection.ServerType;
import com.mongodb.event.ServerDescriptionChangedEvent;
import com.mongodb.event.ServerListener;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.mongodb.tls.TlsContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;
import org.jspecify.annotations.Nullable;

/**
 * A direct connection to one mongod. The driver's own heartbeat reports when the mongod changes.
 * From 4.4 on, the server pushes each change at once.
 *
 * <p>If a mongod on loopback does not know the user yet, commands are sent without authentication.
 * MongoDB's localhost exception allows a few of them as long as there is no user at all (manual:
 * localhost exception; recorded: with_keyfile). The first command that it refuses is sent again
 * with the credentials, so the exception is no longer used as soon as there is a user.
 *
 * <p>If the set's key file is given, it is used to authenticate to a mongod that does not know the
 * user, at any address and for every command. When such a mongod reports a change in its set, it
 * may know the user by now. So the user's credentials are tried again. A router accepts no key and
 * reports no change, so any refusal of the key also leads back to the user.
 *
 * <p>mongod logs out the connections of a user that is dropped, even if it is created again, and
 * the driver does not notice. So such connections are replaced. A command that the user may not run
 * is sent with the key file: the user may have lost its roles, and even root lacks the internal
 * ones.
 *
 * <p>If nothing gives access, the answer stands for a while ({@link RejectedCredentials}).
 */
public final class Connection implements Commands, AutoCloseable {
  private final MongodAddress target;
  private final Timeouts timeouts;
  private final Optional<TlsContext> tls;

  /** The first session. It stays open for its heartbeat. */
  private final Session monitored;

  private final Optional<Credentials> user;
  private final boolean hasUser;
  private final Optional<PeerAuthentication> key;
  private final RejectedCredentials rejectedCredentials;
  private final ReplyCache replyCache = new ReplyCache();
  private volatile Session session;
  private @Nullable Session loggedOut;
  private volatile @Nullable Session guest;
  private volatile boolean usesKey;
  private volatile boolean userMayBeKnown;
  private volatile boolean connected;
  private volatile boolean inNoSet;
  private volatile boolean arbiter;
  private volatile boolean lacksCredentials;
  private volatile @Nullable Throwable lastError;

  /**
   * @param credentials the user; empty if there is none
   * @param keyFile the key file to log in with if there is no user, or if the user is not known;
   *     empty if it is not given
   * @param onChange called from a thread of the driver when the mongod starts or stops answering,
   *     or reports a change in its set
   */
  public Connection(
      MongodAddress target,
      Timeouts timeouts,
      Optional<Credentials> credentials,
      Optional<TlsContext> tls,
      Optional<Path> keyFile,
      Runnable onChange) {
    this.target = target;
    this.timeouts = timeouts;
    this.tls = tls;
    this.user = credentials;
    this.hasUser = credentials.isPresent();
    this.key = keyFile.map(file -> new PeerAuthentication(file, ofKey -> open(Optional.of(ofKey))));
    this.usesKey = !hasUser;
    this.rejectedCredentials = new RejectedCredentials(keyFile, System::nanoTime);
    this.monitored =
        new Session(
            ClientFactory.open(target, timeouts, credentials, tls, listener(onChange)),
            timeouts.answer());
    this.session = monitored;
  }

  @Override
  public BsonDocument ask(String database, BsonDocument command) {
    return askFor(BsonDocument.class, database, command);
  }

  @Override
  public BsonDocument askRaw(String database, BsonDocument command) {
    return askFor(RawBsonDocument.class, database, command);
  }

  private BsonDocument askFor(
      Class<? extends BsonDocument> reply, String database, BsonDocument command) {
    if (!connected) {
      checkPort();
    }
    return run(to -> runWithin(timeouts.answer(), to.getDatabase(database), command, reply));
  }

  /** The limit replaces both the read timeout and the command's {@code maxTimeMS}. */
  private static BsonDocument runWithin(
      Duration limit,
      MongoDatabase database,
      BsonDocument command,
      Class<? extends BsonDocument> reply) {
    // The driver adds its own time limit, and mongod rejects a command that has two.
    BsonDocument unlimited = new BsonDocument();
    unlimited.putAll(command);
    unlimited.remove("maxTimeMS");
    return database
        .withTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
        .runCommand(unlimited, reply);
  }

  /** Reads small batches, because each entry has its collection's options, such as a schema. */
  @Override
  public void forEachCollection(String database, BsonDocument filter, Consumer<String> action) {
    try (MongoCursor<RawBsonDocument> entries =
        run(to ->
            to.getDatabase(database)
                .listCollections(RawBsonDocument.class)
                .filter(filter)
                .batchSize(100)
                .cursor())) {
      entries.forEachRemaining(it -> action.accept(Queries.text(it, "name")));
    }
  }

  @Override
  public BsonDocument execute(String database, BsonDocument command) {
    Duration limit = Duration.ofMillis(Replies.integer(command, "maxTimeMS", 0));
    if (limit.compareTo(Timeouts.READ) < 0) {
      return run(to -> to.getDatabase(database).runCommand(command, BsonDocument.class));
    }
    return run(to -> {
      try {
        return runWithin(limit, to.getDatabase(database), command, BsonDocument.class);
      } catch (MongoOperationTimeoutException e) {
        // The command may have taken effect, so the mongod must not count as unreached.
        throw new MongoSocketReadTimeoutException(
            "no answer in time", new ServerAddress(address().host(), address().port()), e);
      }
    });
  }

  /** A time-out of zero is none, also for finding the server. So a short command comes first. */
  @Override
  public BsonDocument await(BsonDocument command) {
    ask("ping");
    return run(to ->
        to.getDatabase("admin")
            .withTimeout(0, TimeUnit.MILLISECONDS)
            .runCommand(command, BsonDocument.class));
  }

  @Override
  public boolean isGuest() {
    return guest != null;
  }

  @Override
  public boolean isPeer() {
    return hasUser && usesKey && key.isPresent();
  }

  @Override
  public boolean isArbiter() {
    return arbiter;
  }

  /** Tries the user's credentials again, because the user was created. */
  public void userIsCreated() {
    userMayBeKnown = true;
  }

  /** Why the mongod refuses the credentials, as of the last attempt; empty if it accepts them. */
  public Optional<Mongod.Unknown> authRefusal() {
    return rejectedCredentials.answer().map(answer -> Failures.unknown(explained(answer)));
  }

  /** Whether the mongod requires authentication, and no credentials were given. */
  public boolean lacksCredentials() {
    return lacksCredentials;
  }

  /** Whether the driver's last heartbeat was answered. */
  public boolean isConnected() {
    return connected;
  }

  public ReplyCache replyCache() {
    return replyCache;
  }

  public HostPort address() {
    return target.address();
  }

  @Override
  public void close() {
    monitored.close();
    session.close();
    closeLoggedOut();
    leaveAsGuest();
    leaveAsPeer();
  }

  private <T> T run(Function<MongoClient, T> command) {
    try {
      if (userMayBeKnown) {
        userMayBeKnown = false;
        rejectedCredentials.forget();
        lacksCredentials = false;
        if (hasUser) {
          leaveAsPeer();
        }
      }
      Optional<MongoSecurityException> refused = rejectedCredentials.standing();
      if (refused.isPresent()) {
        throw explained(refused.get());
      }
      if (usesKey && key.isPresent()) {
        return asPeer(key.get(), command);
      }
      Session without = guest;
      return without == null ? asUser(command) : asGuest(without, command);
    } catch (MongoCommandException e) {
      lacksCredentials = !hasUser && key.isEmpty() && Failures.requiresAuth(e);
      throw e;
    } catch (MongoTimeoutException e) {
      // The driver's message lists its whole view of the server. The error of its heartbeat says
      // what is wrong.
      Throwable heartbeatError = lastError;
      throw heartbeatError instanceof MongoException
          ? new Unreached(heartbeatError, tls.isPresent(), e)
          : e;
    }
  }

  private <T> T asUser(Function<MongoClient, T> command) {
    try {
      T reply = loggedIn(command);
      rejectedCredentials.forget();
      return reply;
    } catch (MongoCommandException e) {
      if (e.getErrorCode() != ErrorCodes.UNAUTHORIZED || key.isEmpty()) {
        throw e;
      }
      try {
        return key.get().run(command);
      } catch (MongoSecurityException keyIsRefused) {
        throw e;
      }
    } catch (MongoSecurityException e) {
      if (Failures.isAuthFailure(e) && key.isPresent()) {
        return asPeerInstead(e, key.get(), command);
      }
      if (!Failures.isAuthFailure(e)) {
        throw e;
      }
      if (!isLoopback()) {
        rejectedCredentials.add(e);
        throw explained(e);
      }
      Session without = open(Optional.empty());
      guest = without;
      return asGuest(without, command);
    }
  }

  /** A mongod that answers with code 13 has done nothing, so the command can be sent again. */
  private <T> T loggedIn(Function<MongoClient, T> command) {
    Session used = session;
    try {
      return used.run(command);
    } catch (MongoCommandException e) {
      if (!hasUser || !Failures.requiresAuth(e)) {
        throw e;
      }
      return successorOf(used).run(command);
    }
  }

  /** Another thread may still use the session, so it stays open until the next one is replaced. */
  private synchronized Session successorOf(Session used) {
    if (session.equals(used)) {
      closeLoggedOut();
      loggedOut = used.equals(monitored) ? null : used;
      session = open(user);
    }
    return session;
  }

  private synchronized void closeLoggedOut() {
    if (loggedOut != null) {
      loggedOut.close();
    }
  }

  /** A router refuses the key's database, local. Its refusal of the user is then the answer. */
  private <T> T asPeerInstead(
      MongoSecurityException ofUser, PeerAuthentication byKey, Function<MongoClient, T> command) {
    usesKey = true;
    try {
      return asPeer(byKey, command);
    } catch (MongoSecurityException e) {
      if (e.getCause() instanceof MongoCommandException refused
          && refused.getErrorCode() == ErrorCodes.ILLEGAL_OPERATION) {
        rejectedCredentials.add(ofUser);
        throw ofUser;
      }
      throw e;
    }
  }

  /** Runs a command with the credentials of the key file. */
  private <T> T asPeer(PeerAuthentication byKey, Function<MongoClient, T> command) {
    try {
      T reply = byKey.run(command);
      rejectedCredentials.forget();
      return reply;
    } catch (MongoSecurityException e) {
      boolean isUnusable = e.getCause() == null;
      if (isUnusable || e.getCause() instanceof MongoCommandException) {
        leaveAsPeer();
      }
      if (!Failures.isAuthFailure(e)) {
        throw e;
      }
      MongoSecurityException neither = byKey.refused(hasUser);
      rejectedCredentials.add(neither);
      throw neither;
    }
  }

  private Session open(Optional<Credentials> credentials) {
    return new Session(
        ClientFactory.open(target, timeouts, credentials, tls, new ServerListener() {}),
        timeouts.answer());
  }

  /**
   * Adds the remedy to a failed authentication if the mongod is in no set: it has no config, or is
   * not a member of the one that it has. Its hello says so, which needs no authentication.
   */
  private MongoSecurityException explained(MongoSecurityException authFailure) {
    return inNoSet && Failures.isAuthFailure(authFailure)
        ? KeyFile.missing(authFailure)
        : authFailure;
  }

  private void leaveAsPeer() {
    usesKey = !hasUser;
    key.ifPresent(PeerAuthentication::close);
  }

  /**
   * Runs a command under the localhost exception. A mongod that answers with code 13 has done
   * nothing, so the same command can be sent again with the credentials.
   */
  private <T> T asGuest(Session without, Function<MongoClient, T> command) {
    try {
      return without.run(command);
    } catch (MongoCommandException refused) {
      if (refused.getErrorCode() != ErrorCodes.UNAUTHORIZED) {
        throw refused;
      }
      try {
        T reply = session.run(command);
        leaveAsGuest();
        rejectedCredentials.forget();
        return reply;
      } catch (MongoSecurityException authFailure) {
        if (Failures.requiresAuth(refused)) {
          leaveAsGuest();
          if (Failures.isAuthFailure(authFailure)) {
            rejectedCredentials.add(authFailure);
          }
          throw explained(authFailure);
        }
        throw refused;
      }
    }
  }

  private void leaveAsGuest() {
    Session without = guest;
    guest = null;
    if (without != null) {
      without.close();
    }
  }

  private boolean isLoopback() {
    InetSocketAddress at = new InetSocketAddress(target.address().host(), target.address().port());
    return !at.isUnresolved() && at.getAddress().isLoopbackAddress();
  }

  /**
   * Opens a connection and closes it, to distinguish a refused connection from a missing answer.
   * The driver itself would retry until its time is up.
   */
  private void checkPort() throws MongoException {
    HostPort address = target.address();
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(address.host(), address.port()), (int) timeouts.open().toMillis());
    } catch (IOException e) {
      throw new MongoSocketOpenException(
          "%s: %s".formatted(address, Objects.requireNonNullElse(e.getMessage(), "no answer")),
          new ServerAddress(address.host(), address.port()),
          e);
    }
  }

  /**
   * When a mongod refuses credentials, the driver takes it for unreachable until its next
   * heartbeat. That is no change of the mongod: a pass that began for it would only try to
   * authenticate again.
   */
  private ServerListener listener(Runnable onChange) {
    return new ServerListener() {
      private Optional<ServerDescription> known = Optional.empty();

      @Override
      public void serverDescriptionChanged(ServerDescriptionChangedEvent event) {
        ServerDescription now = event.getNewDescription();
        if (now.getException() instanceof MongoSecurityException) {
          return;
        }
        ServerDescription before = known.orElse(event.getPreviousDescription());
        known = Optional.of(now);
        connected = now.isOk();
        if (connected) {
          inNoSet = now.getType() == ServerType.REPLICA_SET_GHOST;
          arbiter = now.getType() == ServerType.REPLICA_SET_ARBITER;
        }
        lastError = now.getException();
        if (differ(before, now)) {
          userMayBeKnown = true;
          onChange.run();
        }
      }
    };
  }

  private static boolean differ(ServerDescription before, ServerDescription after) {
    return before.isOk() != after.isOk()
        || before.getType() != after.getType()
        || !Objects.equals(before.getSetVersion(), after.getSetVersion())
        || !Objects.equals(before.getPrimary(), after.getPrimary())
        || !before.getHosts().equals(after.getHosts())
        || !before.getPassives().equals(after.getPassives());
  }
}
