package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The check, before a config is written, that enough of its members can be reached (source:
 * check_quorum_for_config_change.cpp). A first config needs all members. Any other config needs a
 * majority of its voters, one of them electable. A member whose own config is at least as new
 * vetoes.
 *
 * <p>Unless a member vetoes, the check waits for all members, even after a majority has answered.
 * It waits for a silent member for the heartbeat timeout of the new config.
 */
final class QuorumCheck {
  private final MongodContext self;
  private final ReplicaSetConfig config;
  private final boolean initial;
  private final Consumer<Reply> then;
  private int waiting;
  private int voters;
  private int answered;
  private boolean electable;
  private boolean over;

  QuorumCheck(MongodContext self, ReplicaSetConfig config, boolean initial, Consumer<Reply> then) {
    this.self = self;
    this.config = config;
    this.initial = initial;
    this.then = then;
  }

  void begin(Member own) {
    count(own);
    for (Member member : config.members()) {
      String there = member.equals(own) ? null : self.reachable(member.host());
      if (there != null) {
        waiting++;
        self.send(
            there,
            other -> {
              Reply reply = asked(other, config.version(), config.replicaSetId());
              other.reply(self, () -> answered(member, reply));
            });
      }
    }
    check();
    if (!over) {
      self.later(
          config.failover().heartbeatTimeout().toMillis(),
          () -> {
            waiting = 0;
            check();
          });
    }
  }

  private static Reply asked(MongodContext other, ConfigVersion version, Optional<String> set) {
    ReplicaSetConfig has = other.config;
    if (!other.loaded) {
      return new Reply(Reply.NODE_NOT_FOUND, other.place + " is starting");
    }
    if (has == null) {
      return other.volume.isEmpty()
          ? Reply.OK
          : new Reply(Reply.CANNOT_INITIALIZE_NODE_WITH_DATA, other.place + " has data already");
    }
    if (!set.equals(has.replicaSetId()) || !version.isNewerThan(has.version())) {
      return new Reply(
          Reply.INCOMPATIBLE, "Our config is no newer than that of %s".formatted(other.place));
    }
    return other.member == null
        ? new Reply(Reply.NODE_NOT_FOUND, other.place + " is not in its config")
        : Reply.OK;
  }

  private void answered(Member member, Reply reply) {
    waiting--;
    if (reply.ok()) {
      count(member);
    }
    boolean vetoes =
        reply.code() == Reply.INCOMPATIBLE
            || (initial && reply.code() == Reply.CANNOT_INITIALIZE_NODE_WITH_DATA);
    if (vetoes) {
      end(reply);
    }
    check();
  }

  private void count(Member member) {
    answered++;
    voters += member.voting() ? 1 : 0;
    electable |= ConfigRules.electable(member);
  }

  private void check() {
    boolean enough =
        initial ? answered == config.members().size() : electable && voters >= config.majority();
    if (waiting == 0) {
      end(enough ? Reply.OK : refusal());
    }
  }

  private Reply refusal() {
    return new Reply(
        Reply.NODE_NOT_FOUND,
        initial
            ? "replSetInitiate quorum check failed because not all proposed set members responded"
                + " affirmatively"
            : "Quorum check failed because not enough voting nodes responded; only %d did"
                .formatted(voters));
  }

  private void end(@Nullable Reply reply) {
    if (!over && reply != null) {
      over = true;
      then.accept(reply);
    }
  }
}
