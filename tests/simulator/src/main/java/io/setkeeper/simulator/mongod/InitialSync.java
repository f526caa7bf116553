package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.MemberState;
import io.setkeeper.simulator.trace.Trace;
import java.util.ArrayList;
import java.util.List;

/**
 * The initial sync: an empty member copies the data of another member, which must be available
 * until the end.
 */
final class InitialSync {
  private static final long RETRY_MILLIS = 500;

  private final MongodContext self;
  private int attempt;

  InitialSync(MongodContext self) {
    this.self = self;
  }

  void start() {
    self.volume.oplog = Entry.NONE;
    self.volume.initialSync = true;
    self.become(MemberState.STARTUP2);
    int mine = ++attempt;
    seek(mine);
  }

  void stop() {
    attempt++;
  }

  private void seek(int mine) {
    if (mine != attempt || self.state != MemberState.STARTUP2) {
      return;
    }
    List<Peer> sources = new ArrayList<>();
    for (Peer peer : self.peers) {
      if (peer.readable() && !peer.applied.isNone()) {
        sources.add(peer);
      }
    }
    String there =
        sources.isEmpty() ? null : self.reachable(self.all.random.oneOf(sources).member.host());
    if (there == null) {
      self.later(RETRY_MILLIS, () -> seek(mine));
      return;
    }
    SimulatedMongod source = self.all.process(there);
    long takes =
        self.all.random.between(
            self.all.timing.quickestInitialSync(), self.all.timing.slowestInitialSync());
    self.later(
        takes,
        () -> {
          if (source != null && serves(source.self)) {
            self.write(() -> finish(mine, source.self));
          } else {
            seek(mine);
          }
        });
  }

  private boolean serves(MongodContext source) {
    return source.answers()
        && source.state.readable()
        && source.volume.oplog != Entry.NONE
        && self.all.network.reaches(self.place, source.place)
        && self.all.network.reaches(source.place, self.place);
  }

  private void finish(int mine, MongodContext source) {
    if (mine != attempt || self.state != MemberState.STARTUP2 || !self.opens(source.volume.oplog)) {
      return;
    }
    self.volume.oplog = source.volume.oplog;
    self.volume.initialSync = false;
    if (self.isTracing()) {
      self.trace(Trace.Kind.WRITE, "initial sync up to " + self.volume.oplog);
    }
    self.all.observers.forEach(o -> o.initialSynced(self.mongod, self.volume.oplog));
    self.configs.recover();
  }
}
