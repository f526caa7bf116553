package io.setkeeper.standin.member;

import de.bwaldvogel.mongo.bson.Document;
import io.setkeeper.standin.raft.RaftNode;
import io.setkeeper.standin.replset.MemberConfig;
import io.setkeeper.standin.replset.MemberState;
import io.setkeeper.standin.replset.MongoError;
import io.setkeeper.standin.replset.ReplicaSetState;
import io.setkeeper.standin.replset.Replies;
import io.setkeeper.standin.replset.StepDown;
import io.setkeeper.standin.store.Fields;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transfer of the primary role to another member: replSetStepDown, replSetStepUp,
 * replSetFreeze, and the step-down at shutdown.
 */
record Switchover(Member member) {
  private static final Logger LOG = LoggerFactory.getLogger(Switchover.class);
  private static final Duration ELECTION = Duration.ofSeconds(5);
  private static final Duration PAUSE = Duration.ofMillis(20);

  Document stepDown(Document command) throws InterruptedException {
    return switch (StepDown.of(member.state(), command)) {
      case StepDown.Refused(var refusal) -> member.refuse(refusal);
      case StepDown.Begin begin -> stepDown(begin);
    };
  }

  private Document stepDown(StepDown.Begin begin) throws InterruptedException {
    if (!member.switchover().tryLock()) {
      return member.refuse(
          MongoError.CONFLICTING_OPERATION_IN_PROGRESS,
          "This node is already in the process of stepping down");
    }
    try {
      var until = Instant.now().plus(begin.period());
      if (switchOver(begin.catchUp(), until)) {
        return Replies.ok();
      }
      if (begin.force() && member.raft().isPresent()) {
        member.participation().standing().restUntil(until);
        member.raft().get().stepDown();
        var _ = member.await(() -> !member.isWritable(), ELECTION);
        return Replies.ok();
      }
      return member.refuse(StepDown.noneCaughtUp(Instant.now()));
    } finally {
      member.switchover().unlock();
    }
  }

  /**
   * Steps down before the process ends. If a step-down command is still running, this waits for it.
   * The only member of a set does not look for a successor.
   */
  void beforeTheEnd() throws InterruptedException {
    if (member.saved().filter(saved -> saved.config().members().size() > 1).isEmpty()) {
      return;
    }
    member.switchover().lockInterruptibly();
    try {
      var _ = switchOver(Duration.ZERO, Instant.MAX);
    } finally {
      member.switchover().unlock();
    }
  }

  /**
   * Makes an electable member that has caught up the new primary. Returns false if there was none
   * in time. If the process is shutting down, the shutdown timeout sets that time. Returns true at
   * once if this member is no longer primary.
   */
  private boolean switchOver(Duration timeout, Instant restUntil) throws InterruptedException {
    var raft = member.raft();
    if (raft.isEmpty()) {
      return false;
    }
    member.switchingOver(true);
    try {
      var end = Instant.now().plus(timeout);
      do {
        if (raft.get().role() != RaftNode.Role.LEADER) {
          return true; // another switchover came first, or another member was elected
        }
        var successor = successor(raft.get());
        if (successor.isPresent() && requestStepUp(successor.get())) {
          member.participation().standing().restUntil(restUntil);
          return member.await(() -> !raft.get().leads(), ELECTION);
        }
        TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
      } while (Instant.now().isBefore(member.departure().by().orElse(end)));
      return false;
    } finally {
      member.switchingOver(false);
    }
  }

  /** The best member that has the whole log: by priority, then by {@code _id}. */
  private Optional<MemberConfig> successor(RaftNode raft) {
    var matches = raft.matchIndexes();
    long last = raft.lastIndex();
    var config = member.saved().orElseThrow().config();
    return config.members().stream()
        .filter(MemberConfig::electable)
        .filter(candidate -> !member.isOwn(candidate.host()))
        .filter(candidate ->
            member
                .peers()
                .at(candidate.host())
                .current()
                .filter(report -> report.state() == MemberState.SECONDARY)
                .filter(report -> !report.leaving())
                .filter(report -> matches.getOrDefault(report.node(), -1L) >= last)
                .isPresent())
        .min(
            Comparator.comparingDouble(MemberConfig::priority)
                .reversed()
                .thenComparingInt(MemberConfig::id));
  }

  private boolean requestStepUp(MemberConfig successor) throws InterruptedException {
    var command =
        new Document("replSetStepUp", 1).append("skipDryRun", true).append("$db", "admin");
    try (var client = PeerClient.connect(successor.host(), ELECTION, () -> {})) {
      var reply = client.run(command, ELECTION);
      LOG.info("{} runs for election: {}", successor.host(), reply.get("ok"));
      return Fields.isTrue(reply, "ok");
    } catch (IOException e) {
      LOG.info("Cannot ask {} to run for election: {}", successor.host(), e.getMessage());
      return false;
    }
  }

  Document stepUp(Document command) throws InterruptedException {
    var state = member.state();
    if (!(state instanceof ReplicaSetState.Member known)) {
      return Replies.refused(
          state,
          state instanceof ReplicaSetState.Uninitiated
              ? Replies.NOT_YET_INITIALIZED
              : Replies.NOT_A_MEMBER);
    }
    var raft = member.raft();
    if (raft.isEmpty()
        || member.departure().hasBegun()
        || !known.self().electable()
        || known.role().state() != MemberState.SECONDARY) {
      return known.role().state() == MemberState.PRIMARY ? Replies.ok() : failed();
    }
    if (Fields.isTrue(command, "dryRun")) {
      return Replies.ok();
    }
    boolean skipDryRun = Fields.isTrue(command, "skipDryRun");
    long term = raft.get().term();
    // As in mongod, a member whose term has passed during its dry run does not run for election.
    if (!skipDryRun && !(new DryRun(member).isWon() && raft.get().term() == term)) {
      return failed();
    }
    member.participation().standsFor(skipDryRun ? "stepUpRequestSkipDryRun" : "stepUpRequest");
    return runForElection(raft.get()) ? Replies.ok() : failed();
  }

  private boolean runForElection(RaftNode raft) throws InterruptedException {
    long before = raft.term();
    if (!raft.stand(true)) {
      return raft.role() == RaftNode.Role.LEADER;
    }
    var _ =
        member.await(
            () -> raft.role() == RaftNode.Role.LEADER || raft.role() == RaftNode.Role.FOLLOWER,
            ELECTION);
    return raft.role() == RaftNode.Role.LEADER && raft.term() > before;
  }

  private Document failed() {
    return member.refuse(MongoError.COMMAND_FAILED, "Election failed.");
  }

  Document freeze(Document command) {
    var state = member.state();
    if (state instanceof ReplicaSetState.Uninitiated) {
      return Replies.refused(state, Replies.NOT_YET_INITIALIZED);
    }
    long seconds = Fields.number(command, command.keySet().iterator().next(), 0);
    if (member.isWritable()) {
      return seconds == 0
          ? Replies.ok()
          : member.refuse(
              MongoError.NOT_SECONDARY,
              "cannot freeze node when primary or running for" + " election. state: Primary");
    }
    member.participation().standing().restUntil(Instant.now().plusSeconds(seconds));
    return Replies.ok();
  }
}
