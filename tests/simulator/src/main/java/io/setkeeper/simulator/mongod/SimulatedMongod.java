package io.setkeeper.simulator.mongod;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.stall.ProgressSample;
import io.setkeeper.core.stall.ProgressSample.Activity;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * One run of a mongod process, on a volume and at a place. {@link Mongods#start} starts it and
 * {@link #kill} ends it. The next run on the same volume is another object.
 *
 * <p>Probes and commands are answered as on the process's own loopback interface; the caller
 * simulates the network between them. An answer comes within the call, or later in virtual time. A
 * frozen process handles the commands that it has received when it continues. If the process ends
 * first, the outcome is {@link Outcome.Unknown}.
 */
public final class SimulatedMongod {
  private static final long PAUSE_MILLIS = 60_000;
  private static final long CATCH_UP_MILLIS = 8_000;
  private static final long SHUTDOWN_CATCH_UP_MILLIS = 10_000;
  private static final long LOADING_MILLIS = 100;

  /** How long a primary still applies writes after its disk has stalled. */
  private static final long APPLIES_MILLIS = 500;

  final MongodContext self;
  private boolean terminating;
  private boolean killed;

  @SuppressWarnings("this-escape")
  SimulatedMongod(Mongods all, String place, Volume volume, MongoVersion release) {
    self = new MongodContext(all, this, place, volume, release);
  }

  void begin() {
    self.later(
        self.all.random.between(self.all.timing.startup() / 2, self.all.timing.startup()),
        () -> self.write(this::listen));
  }

  private void listen() {
    if (!self.opens(self.volume.oplog)) {
      return;
    }
    self.listening = true;
    if (self.volume.config().isEmpty()) {
      self.loaded = true;
    } else {
      self.later(self.all.random.between(1, LOADING_MILLIS), this::load);
    }
  }

  private void load() {
    self.loaded = true;
    Volume volume = self.volume;
    self.term = Math.max(volume.votedIn, Math.max(0, volume.oplog.at().term()));
    volume
        .config()
        .ifPresent(config -> {
          self.term = Math.max(self.term, config.version().term());
          self.configs.install(config);
        });
  }

  public String place() {
    return self.place;
  }

  public Volume volume() {
    return self.volume;
  }

  /** The release of this mongod. */
  public MongoVersion release() {
    return self.release;
  }

  /** Returns whether the process has not ended. A frozen process is alive. */
  public boolean alive() {
    return self.alive;
  }

  /** Returns whether the process has received SIGTERM. */
  public boolean isTerminating() {
    return terminating;
  }

  public boolean frozen() {
    return self.frozen;
  }

  /** Returns whether the process has run all the time since a moment. */
  public boolean hasRunSince(long moment) {
    return self.hasRunSince(moment);
  }

  /**
   * Returns whether the process has run since a moment, and was a member of its config all the
   * time. Only a member takes a new config.
   */
  public boolean hasBeenMemberSince(long moment) {
    return self.hasBeenMemberSince(moment);
  }

  /** Returns whether a probe of the port succeeds. */
  public boolean takesConnections() {
    return self.answers();
  }

  boolean listening() {
    return self.listening;
  }

  /** Ends the process as SIGKILL does. Its memory is lost, and its volume is kept. */
  public void kill() {
    if (!self.alive) {
      return;
    }
    self.alive = false;
    if (self.disk.now().locked()) {
      self.disk.lock(false);
    }
    self.all.ended(this);
    List.copyOf(self.calls).forEach(call -> call.answer(Reply.CLOSED));
    self.replication.commitPoint().end(Ack.INTERRUPTED);
    self.all.closed(self.place);
  }

  /**
   * Ends the process as SIGTERM does. A primary first steps down for a secondary that has caught
   * up. A secondary quiesces: it rejects {@code hello} but does everything else, so the other
   * members can't notice (recorded: quiesce).
   */
  public void terminate() {
    terminating = true;
    Consumer<Reply> end =
        reply -> {
          self.quiesces = self.state == MemberState.SECONDARY;
          long left = self.quiesces ? self.all.timing.quiesce() : 0;
          self.later(left + self.all.random.between(10, LOADING_MILLIS), this::kill);
        };
    if (self.isPrimary()) {
      self.stepDown.run(PAUSE_MILLIS, SHUTDOWN_CATCH_UP_MILLIS, new Call(self, end));
    } else {
      end.accept(Reply.OK);
    }
  }

  /**
   * Freezes the process, as SIGSTOP or a hanging machine does. It does nothing and answers nothing.
   */
  public void freeze() {
    self.frozen = true;
  }

  /** Lets the process continue. It first does what was due in the meantime. */
  public void thaw() {
    if (!killed) {
      self.thaw();
    }
  }

  /** Sends SIGKILL. A process that waits for its disk goes silent, and exits when that returns. */
  public void killAndThen(Runnable exit) {
    killed = true;
    freeze();
    if (self.disk.now().locked()) {
      self.disk.lock(false);
    }
    self.disk.whenWritten(() -> {
      if (self.alive) {
        exit.run();
      }
    });
  }

  /** Returns what the production adapter would sample now (module mongodb, ProgressProbe). */
  public ProgressSample progress(boolean withActivity, boolean withLock) {
    Disk.Period disk = self.disk.now();
    if (!self.listening) {
      return new ProgressSample.NotListening();
    }
    if (self.frozen || disk.state() == Disk.State.UNSAMPLED) {
      return new ProgressSample.TimedOut();
    }
    return new ProgressSample.Answered(
        writable() || self.state == MemberState.SECONDARY,
        Optional.of(self.disk.counters()),
        true,
        OptionalLong.empty(),
        Optional.of(withLock && disk.locked() ? Activity.USER_LOCK : Activity.NONE)
            .filter(_ -> withActivity),
        Optional.of(Disk.SPACE),
        self.disk.devices());
  }

  /** Makes a test write, and returns the time of its journal sync; empty if none completes. */
  public Optional<Duration> testWrite() {
    return self.answers() && self.disk.write()
        ? Optional.of(self.disk.latency())
        : Optional.empty();
  }

  /** Runs {@code replSetSyncFrom} with the primary, if this mongod syncs from that place. */
  public void bypass(String place) {
    self.later(0, () -> self.replication.bypass(place));
  }

  /** Runs {@code replSetAbortPrimaryCatchUp}. */
  public void abortCatchUp(Consumer<Outcome> then) {
    self.later(
        0,
        () -> {
          boolean catchesUp = self.primacy.isCatchingUp();
          self.primacy.abortCatchUp();
          then.accept(catchesUp ? new Outcome.Done() : new Outcome.Stale("it is not catching up"));
        });
  }

  public MemberState state() {
    return self.state;
  }

  /** The election term that the process knows. */
  public long term() {
    return self.term;
  }

  /** The installed config, even if this mongod is not a member of it. */
  public Optional<ReplicaSetConfig> config() {
    return Optional.ofNullable(self.config);
  }

  /** Returns whether this mongod is primary and accepts writes, or would if it were not frozen. */
  public boolean writable() {
    return self.primacy.writable();
  }

  /**
   * Returns what the production adapter would derive from this mongod's answers now (module
   * mongodb, MongodProbe).
   */
  public Mongod ask() {
    return Status.of(self);
  }

  /** Answers a request for the config, as soon as the process runs. */
  public void read(Runnable then) {
    if (self.frozen) {
      self.later(0, then);
    } else {
      then.run();
    }
  }

  /** Runs {@code replSetInitiate}. */
  public void initiate(ReplicaSetConfig config, Consumer<Outcome> then) {
    call(then, call -> self.reconfiguration.initiate(config, call));
  }

  /** Runs {@code replSetReconfig} by compare-and-set: {@code to} replaces {@code from}. */
  public void reconfig(ReplicaSetConfig from, ReplicaSetConfig to, Consumer<Outcome> then) {
    reconfig(from, to, false, then);
  }

  /** Runs the same command with {@code force: true}. */
  public void forceReconfig(ReplicaSetConfig from, ReplicaSetConfig to, Consumer<Outcome> then) {
    reconfig(from, to, true, then);
  }

  private void reconfig(
      ReplicaSetConfig from, ReplicaSetConfig to, boolean force, Consumer<Outcome> then) {
    ReplicaSetConfig now = self.config;
    if (self.answers() && (now == null || !now.version().equals(from.version()))) {
      then.accept(new Outcome.Stale("the config is not %s any more".formatted(from.version())));
      return;
    }
    ConfigVersion version = from.version();
    long number = version.version() + 1;
    ReplicaSetConfig next =
        new ReplicaSetConfig(
            to.setName(),
            new ConfigVersion(
                version.term(), force ? Math.max(number, to.version().version()) : number),
            to.members(),
            from.replicaSetId(),
            to.failover());
    call(then, call -> self.reconfiguration.reconfigure(next, force, call));
  }

  /** Adopts the term of a dry-run vote request. It is not durable before an election. */
  public void raiseTerm(long term, Consumer<Outcome> then) {
    call(
        then,
        call -> {
          self.elections.learnTerm(term);
          call.answer(Reply.OK);
        });
  }

  /** Runs {@code replSetStepUp}. A lost election gives {@link Outcome.Stale}. */
  public void stepUp(Consumer<Outcome> then) {
    stepUpReply(reply ->
        then.accept(
            reply.code() == Reply.COMMAND_FAILED
                ? new Outcome.Stale("the election was lost: " + reply.text())
                : reply.outcome()));
  }

  void stepUpReply(Consumer<Reply> then) {
    handle(then, this::stepUp);
  }

  private void stepUp(Call call) {
    if (self.config == null) {
      call.answer(Reply.NOT_YET_INITIALIZED, "no replset config has been received");
    } else if (self.isPrimary()) {
      call.answer(Reply.OK);
    } else {
      self.elections.runForElection(
          false,
          won -> call.answer(won ? Reply.OK : new Reply(Reply.COMMAND_FAILED, "Election failed.")));
    }
  }

  /**
   * Runs {@code replSetStepDown: 60} with {@code secondaryCatchUpPeriodSecs: 8}, never with force.
   */
  public void stepDown(Consumer<Outcome> then) {
    stepDownReply(
        PAUSE_MILLIS,
        CATCH_UP_MILLIS,
        reply ->
            then.accept(
                reply.code() == Reply.EXCEEDED_TIME_LIMIT
                    ? new Outcome.Refused("no electable secondary caught up: " + reply.text())
                    : reply.outcome()));
  }

  void stepDownReply(long pauseMillis, long catchUpMillis, Consumer<Reply> then) {
    handle(then, call -> self.stepDown.run(pauseMillis, catchUpMillis, call));
  }

  /**
   * Runs {@code replSetFreeze}: this mongod does not run for election for {@code millis}
   * milliseconds. Zero ends the freeze. A primary steps down first, because the production adapter
   * does that (module mongodb, ReplSetCommands).
   */
  public void freeze(long millis, Consumer<Outcome> then) {
    receive(
        reply -> then.accept(reply.outcome()),
        call -> {
          if (self.config == null) {
            call.answer(Reply.NOT_YET_INITIALIZED, "no replset config has been received");
            return;
          }
          self.elections.pause(millis);
          self.primacy.end("replSetFreeze");
          if (millis == 0) {
            self.elections.runIfAlone();
          }
          call.answer(Reply.OK);
        });
  }

  /** Runs {@code setFeatureCompatibilityVersion}, which waits for a majority. */
  public void raiseFeatures(MongoVersion to, Consumer<Outcome> then) {
    call(
        then,
        call -> {
          if (!self.primacy.writable()) {
            call.answer(Reply.NOT_WRITABLE_PRIMARY, "not primary");
          } else {
            self.replication
                .commitPoint()
                .await(
                    self.replication.raise(to),
                    ack -> call.answer(ack == Ack.ACKNOWLEDGED ? Reply.OK : Reply.CLOSED));
          }
        });
  }

  /**
   * Performs a client's write with {@code w: majority}.
   *
   * @param number the client's number for the write; 0 for the no-op of a linearizable read
   */
  public void write(long number, Consumer<Ack> then) {
    if (self.frozen) {
      self.later(0, () -> write(number, then));
    } else if (!self.alive || !self.primacy.writable()) {
      then.accept(Ack.NOT_PRIMARY);
    } else if (!self.disk.write()
        && (self.disk.now().locked() || self.now() > self.disk.now().since() + APPLIES_MILLIS)) {
      self.disk.whenWritten(() -> then.accept(Ack.INTERRUPTED));
    } else {
      self.replication.commitPoint().await(self.replication.append(number), then);
    }
  }

  private void call(Consumer<Outcome> then, Consumer<Call> command) {
    handle(reply -> then.accept(reply.outcome()), command);
  }

  /** Handles a command that needs the disk. */
  private void handle(Consumer<Reply> then, Consumer<Call> command) {
    receive(then, call -> self.write(() -> command.accept(call)));
  }

  /** Handles a command now, or when the process continues: until then it waits in the socket. */
  private void receive(Consumer<Reply> then, Consumer<Call> command) {
    if (!self.alive || !self.listening) {
      then.accept(new Reply(Reply.HOST_UNREACHABLE, "connection refused"));
      return;
    }
    Call call = new Call(self, then);
    if (self.frozen) {
      self.later(0, () -> command.accept(call));
    } else {
      command.accept(call);
    }
  }
}
