package io.setkeeper.standin.member;

import de.bwaldvogel.mongo.bson.Document;
import io.setkeeper.standin.raft.RaftInterrupted;
import io.setkeeper.standin.replset.ConfigRules;
import io.setkeeper.standin.replset.ConfigVerdict;
import io.setkeeper.standin.replset.ConfigVersion;
import io.setkeeper.standin.replset.MongoError;
import io.setkeeper.standin.replset.ReconfigRequest;
import io.setkeeper.standin.replset.ReplicaSetConfig;
import io.setkeeper.standin.replset.ReplicaSetState;
import io.setkeeper.standin.replset.Replies;
import io.setkeeper.standin.store.Fields;
import io.setkeeper.standin.store.LogEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The command replSetReconfig. It waits until the current config is committed, writes the new one
 * to the log, and waits until that is committed too. If the first wait times out, nothing has
 * changed. If the second one does, the new config stays.
 */
final class Reconfiguration {
  private static final Duration FOR_EVER = Duration.ofDays(1);

  private static final Duration NEW_GROUP = Duration.ofSeconds(5);
  private static final Duration NEW_TERM = Duration.ofSeconds(60);

  private final Member member;
  private final AtomicBoolean running = new AtomicBoolean();

  Reconfiguration(Member member) {
    this.member = member;
  }

  Document run(Document command) throws InterruptedException {
    boolean force = Fields.isTrue(command, "force");
    var refusal = ConfigRules.mayReconfigure(member.state(), force);
    if (refusal.isPresent()) {
      return member.refuse(refusal.get());
    }
    if (!running.compareAndSet(false, true)) {
      return member.refuse(
          MongoError.CONFIGURATION_IN_PROGRESS,
          "replSetReconfig is not allowed while another reconfiguration is in progress");
    }
    try {
      return reconfigure(command, force, deadline(command));
    } finally {
      running.set(false);
    }
  }

  private static Instant deadline(Document command) {
    long millis = Fields.number(command, "maxTimeMS", 0);
    return Instant.now().plus(millis <= 0 ? FOR_EVER : Duration.ofMillis(millis));
  }

  private Document reconfigure(Document command, boolean force, Instant deadline)
      throws InterruptedException {
    if (!force && !member.await(() -> settled(), left(deadline))) {
      return member.refuse(ConfigRules.notCommitted(current()));
    }
    ReplicaSetState state = member.state();
    var request =
        new ReconfigRequest(
            Fields.document(command, command.keySet().iterator().next()),
            force,
            member::isSelf,
            member.store().defaults().set().isPresent(),
            ThreadLocalRandom.current().nextInt(10_000, 110_000));
    return switch (ConfigRules.reconfigure(state, request)) {
      case ConfigVerdict.Refused(var refused) -> Replies.refused(state, refused);
      case ConfigVerdict.Accepted(var config) when force && !member.isWritable() -> force(config);
      case ConfigVerdict.Accepted(var config) -> install(config, !force, deadline);
    };
  }

  /**
   * Installs a forced config on a member that is not a writable primary. It does not wait for any
   * other member.
   */
  private Document force(ReplicaSetConfig config) throws InterruptedException {
    if (config.members().stream().noneMatch(m -> m.electable() && member.isSelf(m.host()))) {
      return member.refuse(
          MongoError.COMMAND_FAILED,
          "The stand-in mongod can only force a config in which the member that runs the command is"
              + " electable; run it on such a member");
    }
    try {
      if (!member.force(config).get()) {
        return member.refuse(
            MongoError.COMMAND_FAILED, "This member has not joined its set yet; try again");
      }
      var _ = member.await(() -> member.raft().isPresent(), NEW_GROUP);
      return Replies.ok();
    } catch (ExecutionException e) {
      return member.refuse(MongoError.COMMAND_FAILED, String.valueOf(e.getCause()));
    }
  }

  private Document install(ReplicaSetConfig config, boolean oneVoteAtMost, Instant deadline)
      throws InterruptedException {
    boolean lastVoterStays = oneVoteAtMost && isOnlyVoterLeft(config);
    var written = member.submit(new LogEntry.Config(Instant.now(), config.toStoredDocument()));
    if (lastVoterStays && !member.await(() -> isOver(written, config), voterTimeout(config))) {
      return continueAlone(config, deadline);
    }
    try {
      var applied = written.get(left(deadline).toMillis(), TimeUnit.MILLISECONDS);
      if (!Fields.isTrue(applied, "ok")) {
        return member.refuse(
            MongoError.CONFIGURATION_IN_PROGRESS, String.valueOf(applied.get("errmsg")));
      }
    } catch (TimeoutException _) {
      return timedOut();
    } catch (ExecutionException e) {
      return e.getCause() instanceof RaftInterrupted
          ? steppedDown()
          : member.refuse(MongoError.COMMAND_FAILED, String.valueOf(e.getCause()));
    }
    member.wake();
    boolean done = member.await(() -> isCommitted(config.version()), left(deadline));
    return done ? Replies.ok() : timedOut();
  }

  /**
   * Continues alone when this primary is the only voter of the new config. In mongod, its own vote
   * then commits the config. But the Raft group still contains the removed voter, and can't commit
   * anything if that one has already stopped. So this member starts a new group of its own.
   *
   * <p>No data is lost: a leader has every committed entry, and it takes all of them along.
   *
   * <p>No other member can lead: the former group has at most two voters, because only one vote
   * changes at a time unless a config is forced. It needs both of them to elect a leader.
   */
  private Document continueAlone(ReplicaSetConfig config, Instant deadline)
      throws InterruptedException {
    var forced = force(config);
    return Fields.isTrue(forced, "ok") && !member.await(member::isWritable, left(soon(deadline)))
        ? timedOut()
        : forced;
  }

  private boolean isOnlyVoterLeft(ReplicaSetConfig config) {
    return member.raft().filter(raft -> raft.membership().voters().size() > 1).isPresent()
        && config.votingMembersCount() == 1
        && config.members().stream().anyMatch(m -> m.votesNow() && member.isSelf(m.host()));
  }

  /**
   * How long to wait for the other voters. That is enough for voters that are up, and well below
   * the time after which a leader without a majority steps down.
   */
  private static Duration voterTimeout(ReplicaSetConfig config) {
    return Duration.ofMillis(config.settings().electionTimeoutMillis() / 5);
  }

  private boolean isOver(CompletableFuture<Document> written, ReplicaSetConfig config) {
    return written.isCompletedExceptionally()
        || (written.isDone()
            && (!Fields.isTrue(written.join(), "ok") || isCommitted(config.version())));
  }

  /**
   * Whether the current config is committed. Also true if this member is no longer primary, so that
   * the command can report that.
   */
  private boolean settled() {
    return !member.isWritable()
        || (member.state() instanceof ReplicaSetState.Member state && state.configCommitted());
  }

  private boolean isCommitted(ConfigVersion version) {
    return !member.isWritable()
        || (member.state() instanceof ReplicaSetState.Member state
            && state.config().version().compareTo(version) >= 0
            && (state.configCommitted() || state.config().version().compareTo(version) > 0));
  }

  private ReplicaSetConfig current() {
    return member.saved().orElseThrow().config();
  }

  private Document timedOut() {
    return member.refuse(MongoError.MAX_TIME_MS_EXPIRED, "operation exceeded time limit");
  }

  private Document steppedDown() {
    return member.refuse(
        MongoError.PRIMARY_STEPPED_DOWN, "primary stepped down while the config was written");
  }

  private static Instant soon(Instant deadline) {
    var soon = Instant.now().plus(NEW_TERM);
    return soon.isBefore(deadline) ? soon : deadline;
  }

  private static Duration left(Instant deadline) {
    var left = Duration.between(Instant.now(), deadline);
    return left.isNegative() ? Duration.ZERO : left;
  }
}
