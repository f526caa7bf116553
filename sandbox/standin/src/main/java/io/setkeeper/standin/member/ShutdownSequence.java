package io.setkeeper.standin.member;

import io.setkeeper.standin.replset.MemberState;
import io.setkeeper.standin.replset.ReplicaSetState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shutdown sequence after SIGTERM, as in mongod. A primary first steps down. A member that is a
 * secondary then quiesces for the rest of the timeout: it refuses hello, so that clients go
 * elsewhere, but answers and acknowledges everything else.
 */
public final class ShutdownSequence {
  /** The default of {@code shutdownTimeoutMillisForSignaledShutdown}. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

  private static final Logger LOG = LoggerFactory.getLogger(ShutdownSequence.class);

  private final Member member;
  private volatile Duration timeout = DEFAULT_TIMEOUT;
  private volatile Optional<Instant> by = Optional.empty();
  private volatile Optional<Instant> quiescesUntil = Optional.empty();
  private volatile boolean closing;

  ShutdownSequence(Member member) {
    this.member = member;
  }

  /** The time that the switchover and the quiescing may take together. */
  public Duration timeout() {
    return timeout;
  }

  /** Sets the timeout. It applies to a shutdown that begins later. */
  public void timeout(Duration most) {
    timeout = most;
  }

  /** The time until which a primary looks for a successor. Empty before the shutdown begins. */
  Optional<Instant> by() {
    return by;
  }

  /** Whether the process is shutting down. */
  boolean hasBegun() {
    return by.isPresent();
  }

  /** How much longer the member refuses hello. Empty while it answers hello. */
  public Optional<Duration> quiescesFor() {
    return quiescesUntil.map(end -> {
      var left = Duration.between(Instant.now(), end);
      return left.isNegative() ? Duration.ZERO : left;
    });
  }

  /** Whether the member no longer answers. */
  public boolean isClosing() {
    return closing;
  }

  /**
   * Runs the sequence and returns when the process may end. If a step-down command is still
   * running, this waits for it. Clients can't write here any more, whatever that command's result
   * is.
   */
  public void run() throws InterruptedException {
    var end = Instant.now().plus(timeout);
    by = Optional.of(end);
    new Switchover(member).beforeTheEnd();
    if (isSecondary()) {
      quiesce(end);
    }
    closing = true;
    member.wake();
  }

  /**
   * Only a secondary quiesces. An arbiter, a primary without a possible successor, and a process
   * that is not in a set end at once.
   */
  private boolean isSecondary() {
    return member.state() instanceof ReplicaSetState.Member known
        && known.role().state() == MemberState.SECONDARY;
  }

  private void quiesce(Instant end) throws InterruptedException {
    member.countOn(); // first, so that clients that wait for a new topology see one
    quiescesUntil = Optional.of(end);
    member.wake();
    member.heartbeats().sendAll();
    var left = Duration.between(Instant.now(), end);
    LOG.info("Quiescing for {} ms", Math.max(0, left.toMillis()));
    TimeUnit.NANOSECONDS.sleep(left.toNanos());
  }
}
