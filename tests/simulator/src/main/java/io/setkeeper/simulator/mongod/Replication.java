package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.simulator.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replication of the oplog. A member asks its sync source for the entries after its own last
 * one. The request also reports how far the member is, and waits at the source until there are more
 * entries. A lost request or answer is sent again after two heartbeats.
 *
 * <p>A source that goes silent holds a member up twice (measured with 8.0). The oplog fetcher waits
 * for its socket's timeout before it chooses another source. And the report of the member's
 * position waits for 30 s; until then the primary learns of the position only from heartbeats.
 */
final class Replication {
  private static final int NONE = -1;
  private static final long ROLLBACK_MILLIS = 200;
  private static final long REPORT_TIMEOUT = 30_000;

  /**
   * A member's request for more entries.
   *
   * @param has the last entry that the member has
   * @param term the term that the member knows: once it has voted in a term, it adds to no commit
   *     of a lower one
   * @param reports whether the source learns of the member's position by it
   */
  private record Request(MongodContext from, int id, Entry has, long term, boolean reports) {}

  private record Batch(Entry oplog, OpTime committed, long term, boolean primary) {}

  private final MongodContext self;
  private final List<Request> waiting = new ArrayList<>();
  private final CommitPoint commitPoint;
  private int source = NONE;
  private long askedAt;
  private long reportHangsUntil;

  /** The last entry that other members can fetch, while later ones wait for the disk. */
  private @Nullable Entry visible;

  /**
   * Whether the member is looking for the last entry that it shares with its source (recorded: up
   * to 0.8 s).
   */
  private boolean diverged;

  Replication(MongodContext self) {
    this.self = self;
    this.commitPoint = new CommitPoint(self);
  }

  boolean hasSource() {
    return source != NONE;
  }

  void dropSource() {
    source = NONE;
  }

  CommitPoint commitPoint() {
    return commitPoint;
  }

  /** Appends an entry: a client's write, or one of the primary itself. */
  Entry append(long write) {
    return append(self.volume.oplog.then(nextOpTime(), write));
  }

  /** Appends an entry that sets the FCV. */
  Entry raise(MongoVersion features) {
    return append(self.volume.oplog.then(nextOpTime(), features));
  }

  private Entry append(Entry entry) {
    if (visible == null && !self.disk.write()) {
      visible = self.volume.oplog;
      self.write(() -> {
        visible = null;
        passOn();
        commitPoint.advance();
      });
    }
    self.volume.oplog = entry;
    passOn();
    commitPoint.advance();
    return entry;
  }

  private Entry served() {
    return visible == null ? self.volume.oplog : visible;
  }

  private OpTime nextOpTime() {
    OpTime last = self.volume.oplog.at();
    long seconds = Math.max(self.all.timeline.instant().getEpochSecond(), last.seconds());
    return new OpTime(self.term, seconds, seconds == last.seconds() ? last.increment() + 1 : 1);
  }

  /** Writes the first entry of a new primary. */
  void beginTerm() {
    commitPoint.beginTerm(nextOpTime());
    append(0);
  }

  void endTerm() {
    commitPoint.endTerm();
  }

  void configChanged() {
    if (source != NONE && self.peer(source) == null) {
      source = NONE;
    }
    if (self.isPrimary()) {
      commitPoint.advance();
    }
  }

  /** Handles the news of a heartbeat. */
  void heard(Peer peer) {
    if (self.isPrimary()) {
      commitPoint.advance();
    }
    if (source == peer.member.id() ? !peer.readable() : source == NONE) {
      check();
    }
  }

  private boolean pulls() {
    return (self.state == MemberState.SECONDARY && !diverged)
        || (self.isPrimary() && self.primacy.isCatchingUp());
  }

  /** Chooses a sync source if there is none, and sends it a request if one is due. */
  void check() {
    if (!pulls()) {
      return;
    }
    Peer from = source == NONE ? null : self.peer(source);
    if (from != null && from.silent && !self.isPrimary()) {
      if (self.now() < from.lastAnswer + fetcherTimeout()) {
        return;
      }
      reportHangsUntil = from.lastAnswer + REPORT_TIMEOUT;
    }
    if (from != null && !stillServes(from)) {
      from = null;
    }
    if (from == null) {
      from = choose();
      source = from == null ? NONE : from.member.id();
      askedAt = Peer.NEVER;
    }
    long timeout = 2 * self.configs.heartbeatInterval();
    if (from != null && (askedAt == Peer.NEVER || self.now() - askedAt >= timeout)) {
      ask(from);
    }
  }

  /**
   * Returns how long the oplog fetcher waits for a silent source: half the election timeout, and a
   * buffer of 5 s. Then it connects again for 7 s. The parameters leave 1 s of that.
   */
  private long fetcherTimeout() {
    return self.configs.electionTimeout() / 2 + (self.all.hasQuickFetcher ? 1_000 : 12_000);
  }

  private boolean stillServes(Peer from) {
    return from.readable()
        && (from.state == MemberState.PRIMARY
            || isAhead(from)
            || (self.primary() == null && !self.isPrimary()));
  }

  private boolean isAhead(Peer peer) {
    return peer.applied.compareTo(self.volume.oplog.at()) > 0;
  }

  /** Chooses the primary in most cases, and sometimes another member that is ahead (chaining). */
  private @Nullable Peer choose() {
    Peer primary = self.primary();
    if (primary != null && primary.readable() && !self.all.random.happens(0.2)) {
      return primary;
    }
    List<Peer> ahead = new ArrayList<>();
    for (Peer peer : self.peers) {
      if (peer.readable() && isAhead(peer) && !peer.member.arbiterOnly()) {
        ahead.add(peer);
      }
    }
    return ahead.isEmpty() ? primary : self.all.random.oneOf(ahead);
  }

  private void ask(Peer from) {
    String there = self.reachable(from.member.host());
    if (there == null || self.member == null) {
      return;
    }
    askedAt = self.now();
    Request request =
        new Request(
            self, self.member.id(), self.volume.oplog, self.term, self.now() >= reportHangsUntil);
    self.send(there, other -> other.replication.asked(request));
  }

  private void asked(Request request) {
    if (!self.state.readable()) {
      refuse(request);
      return;
    }
    waiting.removeIf(r -> r.id() == request.id());
    if (request.reports()) {
      reached(request.id(), request.has().at(), request.term());
    } else {
      self.elections.learnTerm(request.term());
    }
    if (served() == request.has()) {
      waiting.add(request);
    } else {
      send(request);
    }
  }

  private void refuse(Request request) {
    int me = self.member == null ? NONE : self.member.id();
    self.reply(request.from(), () -> request.from().replication.refused(me));
  }

  private void refused(int from) {
    if (from == source) {
      source = NONE;
    }
  }

  void bypass(String place) {
    Peer primary = self.primary();
    if (primary != null && syncsFrom(place)) {
      source = primary.member.id();
      ask(primary);
    }
  }

  boolean syncsFrom(String place) {
    Peer from = source == NONE ? null : self.peer(source);
    return from != null && place.equals(self.all.placeOf(from.member.host()));
  }

  /**
   * Handles a closed connection to the source. Heartbeats find out which other members are
   * available.
   */
  void sourceClosed(String place) {
    if (syncsFrom(place)) {
      source = NONE;
      self.heartbeats.restart();
    }
  }

  /**
   * Notes that a member has everything up to an entry. The primary counts it, and other members
   * pass it on.
   */
  private void reached(int id, OpTime at, long term) {
    self.elections.learnTerm(term);
    Peer peer = self.peer(id);
    if (peer != null) {
      peer.lastUpdate = self.now();
      boolean news = peer.reached(at);
      if (news && self.isPrimary()) {
        commitPoint.advance();
        self.stepDown.check();
      }
    }
    Peer up = source == NONE ? null : self.peer(source);
    String there = up == null ? null : self.reachable(up.member.host());
    if (there != null && !self.isPrimary()) {
      self.send(there, other -> other.replication.reached(id, at, term));
    }
  }

  private void send(Request request) {
    int me = self.member == null ? NONE : self.member.id();
    Batch batch = new Batch(served(), self.volume.committed, self.term, self.isPrimary());
    self.reply(request.from(), () -> request.from().replication.received(me, batch));
  }

  private void received(int from, Batch batch) {
    if (from != source || !pulls()) {
      return;
    }
    self.elections.learnTerm(batch.term());
    if (batch.primary()) {
      self.elections.resetTimer();
    }
    Entry own = self.volume.oplog;
    if (!self.disk.write() || !self.opens(batch.oplog())) {
      return;
    }
    if (batch.oplog().holds(own)) {
      self.volume.oplog = batch.oplog();
      commitPoint.learn(batch.committed());
      askedAt = Peer.NEVER;
      passOn();
      self.primacy.catchUp();
      check();
    } else if (batch.oplog().at().compareTo(own.at()) > 0) {
      rollBack(batch.oplog());
    } else {
      source = NONE;
    }
  }

  private void passOn() {
    if (!waiting.isEmpty() && visible == null) {
      List<Request> asked = List.copyOf(waiting);
      waiting.clear();
      asked.forEach(this::send);
    }
  }

  /**
   * Rolls back the entries that the source does not have. If the two have nothing in common, starts
   * an initial sync.
   */
  private void rollBack(Entry other) {
    if (self.isPrimary()) {
      self.primacy.abortCatchUp();
      return;
    }
    if (diverged) {
      return;
    }
    diverged = true;
    source = NONE;
    self.later(
        self.all.random.between(100, 800),
        () -> {
          diverged = false;
          if (self.state == MemberState.SECONDARY) {
            self.become(MemberState.ROLLBACK);
            goBack(other);
          }
        });
  }

  private void goBack(Entry other) {
    self.later(
        ROLLBACK_MILLIS,
        () -> {
          if (self.state != MemberState.ROLLBACK) {
            return;
          }
          Entry from = self.volume.oplog;
          Entry to = from.common(other);
          self.volume.oplog = to;
          if (self.isTracing()) {
            self.trace(Trace.Kind.WRITE, "rolls back from " + from + " to " + to);
          }
          self.all.observers.forEach(o -> o.rolledBack(self.mongod, from, to));
          if (to == Entry.NONE) {
            self.initialSync.start();
          } else {
            self.become(MemberState.SECONDARY);
            check();
          }
        });
  }
}
