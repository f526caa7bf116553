package io.setkeeper.simulator.mongod;

import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.simulator.trace.Trace;
import java.util.function.Consumer;

/**
 * The elections: when a member runs, and who votes for it (source: topology_coordinator.cpp,
 * processReplSetRequestVotes, _getMyUnelectableReason). A voter in its initial sync has applied
 * nothing, so it votes for every candidate. MongoDB does the same, and a sidecar must take that
 * into account.
 */
final class Elections {
  /** The largest random addition to the election timeout, as a share of it. */
  private static final double OFFSET = 0.15;

  /**
   * A vote request.
   *
   * @param term the term of the election; for a dry run, the current term
   */
  record Request(int candidate, long term, boolean dryRun, ConfigVersion version, OpTime applied) {}

  /** A voter's answer, with the term that the voter knows. */
  record Vote(boolean granted, long term) {}

  private final MongodContext self;
  private long timerAt;
  private boolean timing;
  private boolean candidate;
  private int takeover;
  private boolean takesOver;
  private long notBefore;

  Elections(MongodContext self) {
    this.self = self;
  }

  /**
   * Restarts the election timer after a sign of life from a primary. The member does not run for
   * election for another timeout.
   */
  void resetTimer() {
    timerAt = self.now() + timeout() + offset();
    if (!timing) {
      timing = true;
      self.later(timerAt - self.now(), this::onTimer);
    }
  }

  /** Cancels a candidacy: votes that were requested under another config do not count. */
  void configChanged() {
    candidate = false;
    resetTimer();
  }

  private void onTimer() {
    if (self.now() < timerAt) {
      self.later(timerAt - self.now(), this::onTimer);
      return;
    }
    timing = false;
    resetTimer();
    runForElection(false, won -> {});
  }

  private long timeout() {
    return self.configs.electionTimeout();
  }

  private long offset() {
    return self.all.random.between(0, (long) (timeout() * OFFSET));
  }

  /**
   * Prevents this member from running for {@code millis} milliseconds, for example after it has
   * stepped down.
   */
  void pause(long millis) {
    notBefore = self.now() + millis;
  }

  /** Returns whether this member would run for election if it were asked to. */
  boolean electable() {
    Member own = self.member;
    return own != null
        && ConfigRules.electable(own)
        && self.state == MemberState.SECONDARY
        && self.now() >= notBefore
        && seesMajority();
  }

  private boolean seesMajority() {
    int up = 1;
    for (Peer peer : self.peers) {
      up += peer.up && peer.member.voting() ? 1 : 0;
    }
    return up >= self.configs.majority();
  }

  /**
   * Runs for election at once if this is the only member. A set of one member does not wait for the
   * timeout.
   */
  void runIfAlone() {
    if (self.peers.length == 0 && electable()) {
      runForElection(true, won -> {});
    }
  }

  /**
   * Runs for election, if this member is electable.
   *
   * @param isStepUp whether to skip the dry run, because a primary that steps down asked for the
   *     election, or because there is no other voter
   * @param then receives whether this member won
   */
  void runForElection(boolean isStepUp, Consumer<Boolean> then) {
    if (candidate || self.quiesces || !electable() || !self.disk.write()) {
      then.accept(false);
      return;
    }
    candidate = true;
    resetTimer();
    if (isStepUp) {
      runInNextTerm(then);
    } else {
      new Ballot(self, request(self.term, true), won -> afterDryRun(won, then)).begin();
    }
  }

  private void afterDryRun(boolean won, Consumer<Boolean> then) {
    if (won && candidate && electable() && self.disk.write()) {
      runInNextTerm(then);
    } else {
      lose("loses the dry run", then);
    }
  }

  private void runInNextTerm(Consumer<Boolean> then) {
    self.term++;
    self.volume.votedIn = self.term;
    long term = self.term;
    if (self.isTracing()) {
      self.trace(Trace.Kind.ELECTION, "runs for election in term " + term);
    }
    new Ballot(
            self,
            request(term, false),
            won -> {
              if (won && candidate && self.term == term && self.state == MemberState.SECONDARY) {
                candidate = false;
                self.primacy.begin();
                then.accept(true);
              } else {
                lose("loses the election in term " + term, then);
              }
            })
        .begin();
  }

  private void lose(String how, Consumer<Boolean> then) {
    candidate = false;
    if (self.isTracing()) {
      self.trace(Trace.Kind.ELECTION, how);
    }
    then.accept(false);
  }

  private Request request(long term, boolean dryRun) {
    int id = self.member == null ? -1 : self.member.id();
    return new Request(id, term, dryRun, self.configs.version(), self.volume.oplog.at());
  }

  /** Answers a vote request. A real vote is durable before the answer. */
  Vote asked(Request request) {
    if (self.config == null || self.member == null) {
      // Measured with 5.0 and 8.0: a removed member answers with an error, which has no term. The
      // model reveals a term of the same epoch anyway, as any heartbeat could.
      return new Vote(
          false, self.term < StandbyPromotion.termAfter(request.term()) ? self.term : 0);
    }
    long knew = self.term;
    learnTerm(request.term());
    boolean refuses =
        self.configs.version().isNewerThan(request.version())
            || request.term() < knew
            || request.applied().compareTo(self.volume.oplog.at()) < 0
            || (!request.dryRun() && self.volume.votedIn >= request.term())
            || refusesAsArbiter(request);
    if (!refuses && !request.dryRun()) {
      self.volume.votedIn = request.term();
    }
    return new Vote(!refuses, self.term);
  }

  /**
   * Returns whether this member is an arbiter that refuses its vote, because it sees a healthy
   * primary with at least the candidate's priority.
   */
  private boolean refusesAsArbiter(Request request) {
    Member own = self.member;
    if (own == null || !own.arbiterOnly() || !request.version().equals(self.configs.version())) {
      return false;
    }
    Peer requester = self.peer(request.candidate());
    double priority = requester == null ? 0 : requester.member.priority();
    for (Peer peer : self.peers) {
      if (peer.up && peer.state == MemberState.PRIMARY && peer.member.priority() >= priority) {
        return true;
      }
    }
    return false;
  }

  /** Takes over a higher term, which ends everything that was in progress in the lower one. */
  void learnTerm(long term) {
    if (term > self.term && self.isPrimary() && !self.disk.write()) {
      self.primacy.end("it has learned of a higher term"); // it keeps its term until it can
    } else if (term > self.term) {
      self.term = term;
      candidate = false;
      cancelTakeover();
      self.primacy.end("it has learned of a higher term");
    }
  }

  /** Handles the news of a heartbeat. */
  void heard(Peer peer) {
    if (!peer.up || peer.state != MemberState.PRIMARY || peer.term != self.term) {
      return;
    }
    resetTimer();
    Member own = self.member;
    if (own != null && own.priority() > peer.member.priority() && !takesOver) {
      takesOver = true;
      int mine = ++takeover;
      self.later(takeoverDelay(own), () -> takeOver(mine));
    }
  }

  private long takeoverDelay(Member own) {
    int rank = 0;
    for (Peer peer : self.peers) {
      rank += peer.member.priority() > own.priority() ? 1 : 0;
    }
    return (rank + 1) * timeout() + offset();
  }

  private void cancelTakeover() {
    takesOver = false;
    takeover++;
  }

  private void takeOver(int mine) {
    if (mine != takeover) {
      return;
    }
    takesOver = false;
    Peer primary = self.primary();
    Member own = self.member;
    if (primary != null
        && own != null
        && own.priority() > primary.member.priority()
        && self.volume.oplog.at().secondsBehind(primary.applied) <= 2) {
      String from = String.valueOf(self.all.placeOf(primary.member.host()));
      runForElection(
          false,
          won -> {
            if (won) {
              self.all.observers.forEach(o -> o.tookOver(self.mongod, from));
            }
          });
    }
  }
}
