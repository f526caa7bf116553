package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.BackupLock;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.mongodb.connection.HelloStream;
import io.setkeeper.mongodb.connection.MongodAccess;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.bson.BsonDocument;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lock on this pod's mongod while its files are copied.
 *
 * <p>A locked member can't vote (measured: no primary for 40 s after the primary was killed, until
 * the unlock). So the lock ends at once when the primary dies or steps down, and when the set can't
 * do without this member any more. It also has a limit ({@link LockWatch}). The base backup is then
 * invalid.
 */
final class MemberLock implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MemberLock.class);
  private static final Duration PAUSE = Duration.ofMillis(500);

  /**
   * The cause of an early end.
   *
   * @param isNeeded whether the set needs this member, which is no fault of the base backup
   */
  record Cause(String words, boolean isNeeded) {}

  /** The cause while another member is out of service. */
  static final Cause MEMBER_NEEDED =
      new Cause("the replica set needs this member for its majority", true);

  private static final Cause VOTE_NEEDED =
      new Cause("the primary is unavailable, and the election needs this member's vote", true);

  private final MongoClient client;
  private final BackupLock lock;
  private final HelloStream primary;
  private final Thread watch;
  private boolean held = true;
  private volatile boolean lost;
  private volatile Cause cause = new Cause("another client ran fsyncUnlock", false);

  /**
   * Locks the mongod.
   *
   * @param access authentication and TLS for the set's mongods
   * @param primary the set's primary
   * @param isPrimary whether that is this mongod
   * @param objection why the lock must end now; empty if it may continue
   * @throws MongoException if the mongod can't be locked
   */
  MemberLock(
      HostPort mongod,
      MongodAccess access,
      HostPort primary,
      boolean isPrimary,
      Supplier<Optional<Cause>> objection) {
    this.client =
        DirectClient.open(mongod, access.onLoopback(), BackupLock.HOLDER, Agent.CLIENT_TIMEOUT);
    this.lock =
        new BackupLock((database, command) ->
            client.getDatabase(database).runCommand(command, BsonDocument.class));
    boolean taken = false;
    try {
      lock.take(isPrimary);
      taken = true;
    } finally {
      if (!taken) {
        client.close();
      }
    }
    this.primary = new HelloStream(primary, primary.host(), access, this::heard);
    this.watch = Thread.ofVirtual().name("lock").start(() -> watch(objection));
  }

  private void heard(HelloStream.News news) {
    if (!(news instanceof HelloStream.News.Hello hello && hello.writable())) {
      giveUp(VOTE_NEEDED);
    }
  }

  private void watch(Supplier<Optional<Cause>> objection) {
    try {
      while (isHeld()) {
        (lost ? Optional.of(cause) : objection.get()).ifPresent(this::giveUp);
        Thread.sleep(PAUSE);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void giveUp(Cause why) {
    if (held) {
      cause = why;
      lost = true;
      try {
        var _ = release();
        LOG.warn("Unlocked mongod before the base backup was complete: {}", why.words());
      } catch (MongoException e) {
        LOG.warn("The mongod can't be unlocked yet: {}", e.getMessage());
      }
    }
  }

  private synchronized boolean isHeld() {
    return held;
  }

  /** Whether the mongod was locked all the time until now, as far as this process knows. */
  boolean isIntact() {
    return !lost;
  }

  /** Why the lock has ended early, if it has. */
  Cause cause() {
    return cause;
  }

  /**
   * Unlocks the mongod.
   *
   * @return whether it was locked all the time until now
   */
  synchronized boolean release() {
    if (held) {
      lost |= !lock.release();
      held = false;
    }
    return !lost;
  }

  /** Keeps the watch from using the closed client. {@link Agent} ends a lock that is left. */
  private synchronized void stopTrying() {
    held = false;
  }

  @Override
  public void close() {
    // An interrupted thread could not close the connections in order.
    boolean interrupted = Thread.interrupted();
    try {
      var _ = release();
    } finally {
      stopTrying();
      watch.interrupt();
      primary.close();
      client.close();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
