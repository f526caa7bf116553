package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The shared state of the parts of one mongod process: its identity, its life cycle, its
 * replication state, and the way it sends messages.
 */
final class MongodContext {
  static final Peer[] NOBODY = {};

  final Mongods all;
  final SimulatedMongod mongod;
  final String place;
  final Volume volume;
  final Disk disk;
  final MongoVersion release;
  final List<Call> calls = new ArrayList<>();
  final Configs configs;
  final Heartbeats heartbeats;
  final Elections elections;
  final PrimaryRole primacy;
  final Replication replication;
  final InitialSync initialSync;
  final Commitment commitment;
  final Reconfiguration reconfiguration;
  final StepDown stepDown;

  private final List<Runnable> deferred = new ArrayList<>();
  private final String lane;
  boolean alive = true;
  boolean frozen;

  /** When the process was started, or continued after it was frozen. */
  private long runsSince;

  /** When this mongod last found itself in its config again. */
  private long removedUntil;

  /** Whether the process accepts connections. */
  boolean listening;

  /**
   * Whether the process is about to end: it rejects {@code hello}, and does not run for election.
   */
  boolean quiesces;

  /** Whether the process has read the config on its volume, or found none. */
  boolean loaded;

  MemberState state = MemberState.STARTUP;
  long term;
  @Nullable ReplicaSetConfig config;

  /** The process's own entry in the config, or null if it is not a member. */
  @Nullable Member member;

  Peer[] peers = NOBODY;

  MongodContext(
      Mongods all, SimulatedMongod mongod, String place, Volume volume, MongoVersion release) {
    this.all = all;
    this.mongod = mongod;
    this.place = place;
    this.volume = volume;
    this.disk = all.disk(place);
    this.release = release;
    this.lane = "mongod/" + place;
    this.runsSince = all.timeline.now();
    configs = new Configs(this);
    heartbeats = new Heartbeats(this);
    elections = new Elections(this);
    primacy = new PrimaryRole(this);
    replication = new Replication(this);
    initialSync = new InitialSync(this);
    commitment = new Commitment(this);
    reconfiguration = new Reconfiguration(this);
    stepDown = new StepDown(this);
  }

  long now() {
    return all.timeline.now();
  }

  /** Returns whether the process handles incoming messages. */
  boolean answers() {
    return alive && !frozen && listening;
  }

  /**
   * Returns whether this mongod can open an oplog's data. If it can't, because of the FCV, the
   * process ends.
   */
  boolean opens(Entry oplog) {
    boolean opens = oplog == Entry.NONE || release.opens(oplog.features());
    if (!opens) {
      if (isTracing()) {
        trace(
            Trace.Kind.STATE,
            "%s ends: it can't open data of %s".formatted(release, oplog.features()));
      }
      mongod.kill();
    }
    return opens;
  }

  boolean isPrimary() {
    return state == MemberState.PRIMARY;
  }

  /**
   * Runs something later, unless the process has ended. If the process is frozen, it runs after the
   * thaw.
   */
  void later(long millis, Runnable what) {
    all.timeline.after(millis, () -> run(what));
  }

  /** Runs something that writes: now, or when the disk works again. */
  void write(Runnable what) {
    disk.whenWritten(() -> run(what));
  }

  private void run(Runnable what) {
    if (!alive) {
      return;
    }
    if (frozen) {
      deferred.add(what);
    } else {
      what.run();
    }
  }

  boolean hasRunSince(long moment) {
    return alive && !frozen && runsSince <= moment;
  }

  boolean hasBeenMemberSince(long moment) {
    return hasRunSince(moment) && state != MemberState.REMOVED && removedUntil <= moment;
  }

  void thaw() {
    frozen = false;
    runsSince = now();
    List<Runnable> due = List.copyOf(deferred);
    deferred.clear();
    due.forEach(this::run);
  }

  /** Sends a message to the process that runs at a place when the message arrives. */
  void send(String to, Consumer<MongodContext> arrives) {
    all.network.send(
        place,
        to,
        () -> {
          SimulatedMongod there = all.process(to);
          if (there != null && there.self.answers()) {
            arrives.accept(there.self);
          }
        });
  }

  /** Sends an answer to the process that asked, never to its successor at the same place. */
  void reply(MongodContext to, Runnable arrives) {
    all.network.send(
        place,
        to.place,
        () -> {
          if (to.answers()) {
            arrives.run();
          }
        });
  }

  /**
   * Returns the place of a member that would receive a request. Returns null if its host refuses
   * connections or does not resolve.
   */
  @Nullable String reachable(HostPort host) {
    String there = all.placeOf(host);
    return there == null || there.equals(place) || all.refuses(place, there) ? null : there;
  }

  @Nullable Peer peer(int id) {
    for (Peer peer : peers) {
      if (peer.member.id() == id) {
        return peer;
      }
    }
    return null;
  }

  @Nullable Peer peer(HostPort host) {
    for (Peer peer : peers) {
      if (peer.member.host().equals(host)) {
        return peer;
      }
    }
    return null;
  }

  /** Returns the peer that is known to be the primary of this term, or null. */
  @Nullable Peer primary() {
    for (Peer peer : peers) {
      if (peer.up && peer.state == MemberState.PRIMARY && peer.term == term) {
        return peer;
      }
    }
    return null;
  }

  void become(MemberState next) {
    MemberState before = state;
    if (before != next) {
      state = next;
      if (before == MemberState.REMOVED) {
        removedUntil = now();
      }
      trace(Trace.Kind.STATE, next.name());
      all.observers.forEach(o -> o.stateChanged(mongod, before, next));
    }
  }

  void trace(Trace.Kind kind, String text) {
    all.trace.add(now(), lane, kind, text);
  }

  boolean isTracing() {
    return all.trace.isRecording();
  }
}
