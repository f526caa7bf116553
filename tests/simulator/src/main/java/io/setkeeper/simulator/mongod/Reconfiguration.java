package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The commands {@code replSetInitiate} and {@code replSetReconfig}, and the reconfigs by which the
 * primary itself gives new members their vote (source: replication_coordinator_impl.cpp,
 * _doReplSetReconfig).
 */
final class Reconfiguration {
  private static final long FORCED_STEP = 10_000;

  private final MongodContext self;
  private boolean busy;

  Reconfiguration(MongodContext self) {
    this.self = self;
  }

  void initiate(ReplicaSetConfig asked, Call call) {
    if (self.config != null) {
      call.answer(Reply.ALREADY_INITIALIZED, "already initialized");
      return;
    }
    if (!self.volume.isEmpty()) {
      call.answer(Reply.CANNOT_INITIALIZE_NODE_WITH_DATA, "this node has data already");
      return;
    }
    Member own = self.configs.find(asked);
    Reply refusal = busy ? inProgress() : ConfigRules.refusesInitial(asked, own);
    if (refusal != null || own == null) {
      call.answer(refusal == null ? inProgress() : refusal);
      return;
    }
    busy = true;
    ReplicaSetConfig config =
        new ReplicaSetConfig(
            asked.setName(),
            new ConfigVersion(0, 1),
            asked.members(),
            Optional.of(self.all.newReplicaSetId()));
    new QuorumCheck(
            self,
            config,
            true,
            reply -> {
              busy = false;
              if (reply.ok() && self.config == null) {
                begin(config);
              }
              call.answer(
                  config.equals(self.config) ? Reply.OK : reply.ok() ? inProgress() : reply);
            })
        .begin(own);
  }

  private void begin(ReplicaSetConfig config) {
    long seconds = self.all.timeline.instant().getEpochSecond();
    self.volume.oplog = Entry.NONE.then(new OpTime(-1, seconds, 1), self.release);
    if (self.isTracing()) {
      self.trace(Trace.Kind.CONFIG, "initiated: " + ConfigText.of(config));
    }
    self.all.observers.forEach(o -> o.initiated(self.mongod, config));
    self.configs.install(config);
  }

  /** Runs a reconfig. The caller sets the version, and the primary sets the term. */
  void reconfigure(ReplicaSetConfig asked, boolean force, Call call) {
    ReplicaSetConfig now = self.config;
    if (now == null) {
      call.answer(Reply.NOT_YET_INITIALIZED, "no replset config has been received");
    } else if (force) {
      force(now, asked, call);
    } else if (!self.isPrimary()) {
      call.answer(Reply.NOT_WRITABLE_PRIMARY, "replSetReconfig needs a writable PRIMARY");
    } else {
      long maxTime = asked.failover().reconfigTimeout().toMillis();
      long until = self.now() + maxTime;
      self.commitment.await(
          now.version().term() >= 0,
          maxTime,
          end -> {
            switch (end) {
              case COMMITTED -> checkQuorum(asked, until, call);
              case TIMED_OUT ->
                  call.answer(
                      Reply.CURRENT_CONFIG_NOT_COMMITTED_YET,
                      "the current config is not committed");
              case STEPPED_DOWN -> call.answer(Reply.NOT_WRITABLE_PRIMARY, "stepped down");
            }
          });
    }
  }

  /**
   * {@code maxTimeMS} does not interrupt the quorum check. If it has expired by the end of the
   * check, the config is dropped.
   */
  private void checkQuorum(ReplicaSetConfig asked, long until, Call call) {
    ReplicaSetConfig now = self.config;
    if (now == null || !self.primacy.writable()) {
      call.answer(Reply.NOT_WRITABLE_PRIMARY, "not a writable primary any more");
      return;
    }
    if (busy) {
      call.answer(inProgress());
      return;
    }
    ReplicaSetConfig next = next(now, asked);
    Member own = self.configs.find(next);
    boolean mayImply = self.all.mayImply(ConfigRules.impliesOne(next));
    Reply refusal = ConfigRules.refuses(now, next, own, false, mayImply);
    if (refusal != null || own == null) {
      call.answer(refusal == null ? inProgress() : refusal);
      return;
    }
    busy = true;
    long term = self.term;
    new QuorumCheck(
            self,
            next,
            false,
            reply -> {
              busy = false;
              if (!reply.ok()) {
                call.answer(reply);
              } else if (self.now() >= until) {
                call.answer(timedOut());
              } else if (!now.equals(self.config)
                  || !self.primacy.writable()
                  || self.term != term) {
                call.answer(Reply.NOT_WRITABLE_PRIMARY, "stepped down meanwhile");
              } else {
                write(now, next, false);
                awaitMajority(until, call);
              }
            })
        .begin(own);
  }

  private void awaitMajority(long until, Call call) {
    self.commitment.await(
        false,
        Math.max(0, until - self.now()),
        end ->
            call.answer(
                switch (end) {
                  case COMMITTED -> Reply.OK;
                  case TIMED_OUT -> timedOut();
                  case STEPPED_DOWN ->
                      new Reply(Reply.PRIMARY_STEPPED_DOWN, "primary stepped down");
                }));
  }

  /**
   * Returns the config to be written. New voters are newlyAdded until the primary itself changes
   * that (5.0).
   */
  private ReplicaSetConfig next(ReplicaSetConfig now, ReplicaSetConfig asked) {
    List<Member> members = new ArrayList<>();
    for (Member m : asked.members()) {
      Optional<Member> before = now.member(m.id());
      boolean waits =
          m.votes() > 0 && !m.arbiterOnly() && before.map(Member::newlyAdded).orElse(true);
      members.add(newlyAdded(m, waits));
    }
    return asked
        .withVersion(new ConfigVersion(self.term, asked.version().version()))
        .withMembers(members);
  }

  static Member newlyAdded(Member m, boolean value) {
    return m.newlyAdded() == value
        ? m
        : new Member(
            m.id(),
            m.host(),
            m.votes(),
            m.priority(),
            m.hidden(),
            m.delaySecs(),
            m.arbiterOnly(),
            value,
            m.tags(),
            m.horizons());
  }

  private void force(ReplicaSetConfig now, ReplicaSetConfig asked, Call call) {
    long version = Math.max(now.version().version(), asked.version().version());
    ReplicaSetConfig next =
        asked
            .withVersion(
                new ConfigVersion(
                    -1, version + FORCED_STEP + self.all.random.between(0, 10 * FORCED_STEP)))
            .withMembers(asked.members().stream().map(m -> newlyAdded(m, false)).toList());
    Reply refusal =
        busy ? inProgress() : ConfigRules.refuses(now, next, self.configs.find(next), true, true);
    if (refusal == null) {
      write(now, next, true);
    }
    call.answer(refusal == null ? Reply.OK : refusal);
  }

  /**
   * Gives a new member its vote once it has its data, unless another config change is in progress.
   */
  void promoteNewlyAdded(Peer peer) {
    ReplicaSetConfig now = self.config;
    if (now == null
        || busy
        || !self.primacy.writable()
        || !peer.readable()
        || !self.commitment.isCommitted(now.version().term() >= 0)) {
      return;
    }
    ReplicaSetConfig next =
        now.withVersion(new ConfigVersion(self.term, now.version().version() + 1))
            .change(peer.member.id(), m -> newlyAdded(m, false));
    if (ConfigRules.refuses(now, next, self.configs.find(next), false, true) == null) {
      write(now, next, false);
    }
  }

  /** Writes a config and installs it here. Heartbeats carry it to the other members. */
  void write(ReplicaSetConfig from, ReplicaSetConfig to, boolean forced) {
    if (self.isTracing()) {
      self.trace(Trace.Kind.CONFIG, (forced ? "forced " : "") + ConfigText.of(to));
    }
    self.commitment.nextConfig();
    self.all.observers.forEach(o -> o.configWritten(self.mongod, from, to, forced));
    self.configs.install(to);
  }

  private static Reply timedOut() {
    return new Reply(Reply.MAX_TIME_EXPIRED, "operation exceeded time limit");
  }

  private static Reply inProgress() {
    return new Reply(Reply.CONFIGURATION_IN_PROGRESS, "a config change is in progress");
  }

  /** The text form of a config, for a trace. */
  private static final class ConfigText {

    /**
     * Returns a text such as {@code (term 1, version 4), votes: mongo-0 mongo-1, no vote: mongo-2}.
     */
    static String of(ReplicaSetConfig config) {
      Map<String, String> names =
          config.members().stream()
              .collect(
                  Collectors.groupingBy(
                      ConfigText::vote,
                      () -> new TreeMap<String, String>().descendingMap(),
                      Collectors.mapping(ConfigText::name, Collectors.joining(" "))));
      return names.entrySet().stream()
          .map(vote -> vote.getKey() + ": " + vote.getValue())
          .collect(Collectors.joining(", ", config.version() + ", ", ""));
    }

    private static String vote(Member member) {
      return member.newlyAdded() ? "newlyAdded" : member.voting() ? "votes" : "no vote";
    }

    /** Returns the first label of the member's host name, or the whole IP address. */
    private static String name(Member member) {
      String host = member.host().host();
      return host.matches("[0-9.]+") ? host : host.split("\\.", 2)[0];
    }
  }
}
