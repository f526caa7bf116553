package io.setkeeper.standin.member;

import de.bwaldvogel.mongo.bson.BsonTimestamp;
import io.setkeeper.standin.raft.RaftNode;
import io.setkeeper.standin.raft.RaftSettings.Membership;
import io.setkeeper.standin.replset.Elections.Candidature;
import io.setkeeper.standin.replset.MemberConfig;
import io.setkeeper.standin.replset.OpTime;
import io.setkeeper.standin.replset.ReplicaSetConfig;
import io.setkeeper.standin.store.LogEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The work of a primary during one term, apart from answering clients. */
final class Leadership {
  private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(300);

  /**
   * The time after which a membership change counts as stuck. Normally Ratis itself gives up on a
   * new peer after three of its timeouts.
   */
  private static final Duration STUCK = Duration.ofSeconds(60);

  private final RaftNode raft;
  private final long term;
  private final Instant began = Member.now();
  private final String reason;
  private final OpTime seen;
  private final ReplicaSetConfig electedIn;
  private final Runnable changed;
  private volatile Optional<Instant> ready = Optional.empty();
  private volatile boolean quorate;
  private volatile boolean regrouping;
  private volatile Instant notBefore = Instant.EPOCH;
  private volatile Optional<Instant> refusedSince = Optional.empty();

  /**
   * Starts the term by writing a no-op, followed by the config with the new term.
   *
   * @param reason why the member ran for election, in mongod's terms
   * @param seen the newest write at that time
   */
  Leadership(
      RaftNode raft,
      long term,
      ReplicaSetConfig config,
      String reason,
      OpTime seen,
      Runnable changed) {
    this.raft = raft;
    this.term = term;
    this.reason = reason;
    this.seen = seen;
    this.electedIn = config;
    this.changed = changed;
    LOG.info("This member is now primary in term {}", term);
    var inTerm = config.inTerm(term);
    var first = raft.submit(new LogEntry.Noop(began, "new primary"));
    if (!inTerm.version().equals(config.version())) {
      var _ = raft.submit(new LogEntry.Config(began, inTerm.toStoredDocument()));
    }
    var _ =
        first.whenComplete((_, failure) -> {
          if (failure == null) {
            ready = Optional.of(Member.now());
            changed.run();
          }
        });
  }

  long term() {
    return term;
  }

  /**
   * Whether the first entry of the term is committed. From then on the group's membership may
   * change.
   */
  boolean hasBegun() {
    return ready.isPresent();
  }

  /**
   * Whether clients may write. This requires that as many voters have joined the group as the
   * config needs to elect a primary. After a forced config, the group starts with one member, even
   * if the config names more.
   */
  boolean isReady() {
    return ready.isPresent() && quorate;
  }

  BsonTimestamp electionTime() {
    return new BsonTimestamp(began, 1);
  }

  /** How this member became primary, for replSetGetStatus. */
  Candidature candidature(MemberConfig self, OptionalInt prior) {
    boolean alone = electedIn.votingMembersCount() == 1;
    return new Candidature(
        reason,
        began,
        term,
        seen,
        seen,
        electedIn.majorityVoteCount(),
        electedIn.member(self.id()).orElse(self).priority(),
        electedIn.settings().electionTimeoutMillis(),
        prior,
        Optional.empty(),
        alone ? Optional.empty() : Optional.of(0L),
        Optional.of(began),
        ready);
  }

  /** Moves the Raft group's membership one step closer to the config. */
  void regroup(ReplicaSetConfig config, Grouping.Knowledge knowledge, Instant now) {
    quorate = quorate || raft.membership().voters().size() >= config.majorityVoteCount();
    if (regrouping || now.isBefore(notBefore)) {
      return;
    }
    Membership is = raft.membership();
    Membership wanted = Grouping.wanted(config, is, knowledge);
    if (wanted.voters().isEmpty() || Grouping.same(is, wanted)) {
      return;
    }
    LOG.info("Changing the Raft group to {}", wanted);
    regrouping = true;
    var _ =
        raft.setMembership(Grouping.asking(is, wanted, raft.self()))
            .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .whenComplete((_, failure) -> {
              if (failure == null) {
                refusedSince = Optional.empty();
              } else {
                LOG.info("Cannot change the Raft group: {}", failure.getMessage());
                notBefore = Instant.now().plus(PAUSE_AFTER_FAILURE);
                stepDownIfStuck(failure);
              }
              regrouping = false;
              changed.run();
            });
  }

  /**
   * Steps down if a membership change is stuck. Ratis adds one new peer at a time. On a busy
   * machine, about once in a few hundred changes, it neither finished nor gave up, and the set
   * could not grow any more. A new leader starts the change again.
   */
  private void stepDownIfStuck(Throwable failure) {
    if (!RaftNode.isRefusedForAnother(failure)) {
      refusedSince = Optional.empty();
      return;
    }
    Instant since = refusedSince.orElseGet(Instant::now);
    refusedSince = Optional.of(since);
    if (since.plus(STUCK).isBefore(Instant.now())) {
      LOG.warn("A change of the Raft group is stuck: stepping down so that a new leader retries");
      Thread.ofVirtual().start(raft::stepDown);
    }
  }
}
