package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The choice of the mongod whose oplog is archived. It is this pod's, with two exceptions:
 *
 * <ul>
 *   <li>the primary, while this pod's mongod is behind, as it is during a long lock;
 *   <li>another member, while this pod's oplog begins after the archive's end, as it does after an
 *       initial sync.
 * </ul>
 *
 * <p>Why the archive is the same: only entries that a majority has are read, and those are equal on
 * all members. Another member is read only if it has the last entry that was read. So only this
 * pod's mongod can begin the archive, or show that it has a gap.
 *
 * @param own this pod's mongod
 * @param ahead the primary while this pod's mongod is behind it; otherwise empty
 * @param others the other members whose oplog can be read
 * @param connect opens a client of another member
 */
record OplogSource(
    MongoClient own,
    Supplier<Optional<HostPort>> ahead,
    Supplier<List<HostPort>> others,
    Function<HostPort, MongoClient> connect) {
  private static final Logger LOG = LoggerFactory.getLogger(Archiver.class);

  /** A choice that is only second best is made again after this time. */
  private static final Duration AGAIN = Duration.ofSeconds(10);

  private static final Duration BEFORE_A_GAP = Duration.ofSeconds(30);

  /**
   * A mongod to read.
   *
   * @param isBest false as soon as the choice should be made again
   */
  record Chosen(MongoClient mongod, BooleanSupplier isBest, Runnable end) implements AutoCloseable {
    @Override
    public void close() {
      end.run();
    }
  }

  /**
   * Chooses the mongod that gives the next entries.
   *
   * @param last the last entry that was read; empty if the archive begins
   */
  Chosen after(Optional<OpTime> last) throws InterruptedException {
    if (last.isEmpty()) {
      return thisPods();
    }
    Optional<Chosen> primary = primaryIfAhead(last.get());
    return primary.isPresent() ? primary.get() : longerOplog(last.get()).orElseGet(this::thisPods);
  }

  private Chosen thisPods() {
    Poll again = Poll.of(AGAIN, ahead.get().isPresent() ? AGAIN : Duration.ZERO);
    return new Chosen(own, () -> ahead.get().isEmpty() || !again.isOver(), () -> {});
  }

  private Optional<Chosen> primaryIfAhead(OpTime entry) {
    Optional<HostPort> primary = ahead.get();
    try {
      return primary.flatMap(
          it -> ifItHas(it, entry, "This member is lagging", () -> ahead.get().equals(primary)));
    } catch (MongoException e) {
      LOG.warn(
          "This member is lagging, and the oplog of {} can't be read: {}",
          primary.orElseThrow(),
          FailureReason.of(e));
      return Optional.empty();
    }
  }

  /** A gap is permanent, so a member that does not answer is asked again for a while. */
  private Optional<Chosen> longerOplog(OpTime entry) throws InterruptedException {
    if (OplogTail.has(own, entry) || OplogTail.goesBackTo(own, entry)) {
      return Optional.empty();
    }
    String reason = "This member's oplog begins after " + entry.words();
    Poll attempts = Poll.of(AGAIN, BEFORE_A_GAP);
    boolean isUnknown;
    do {
      List<HostPort> members = others.get();
      isUnknown = members.isEmpty();
      for (HostPort member : members) {
        Poll again = Poll.of(AGAIN, AGAIN);
        try {
          Optional<Chosen> chosen = ifItHas(member, entry, reason, () -> !again.isOver());
          if (chosen.isPresent()) {
            return chosen;
          }
        } catch (MongoException e) {
          LOG.warn("{}, and that of {} can't be read: {}", reason, member, FailureReason.of(e));
          isUnknown = true;
        }
      }
    } while (isUnknown && attempts.pause());
    return Optional.empty();
  }

  private Optional<Chosen> ifItHas(
      HostPort member, OpTime entry, String reason, BooleanSupplier isBest) {
    MongoClient client = connect.apply(member);
    boolean has = false;
    try {
      has = OplogTail.has(client, entry);
    } finally {
      if (!has) {
        client.close();
      }
    }
    if (!has) {
      return Optional.empty();
    }
    LOG.info("{}, so the oplog is archived from {}", reason, member);
    return Optional.of(new Chosen(client, isBest, client::close));
  }
}
