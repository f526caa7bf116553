package io.setkeeper.simulator.mongod;

import java.util.function.Consumer;

/**
 * One round of vote requests. A member that does not answer within the election timeout has not
 * voted.
 */
final class Ballot {
  private final MongodContext self;
  private final Elections.Request request;
  private final Consumer<Boolean> then;
  private int granted = 1;
  private int waiting;
  private boolean over;

  Ballot(MongodContext self, Elections.Request request, Consumer<Boolean> then) {
    this.self = self;
    this.request = request;
    this.then = then;
  }

  void begin() {
    for (Peer peer : self.peers) {
      String there = peer.member.voting() ? self.reachable(peer.member.host()) : null;
      if (there != null) {
        waiting++;
        self.send(
            there,
            voter -> {
              if (request.dryRun()) {
                ask(voter);
              } else {
                voter.write(() -> ask(voter));
              }
            });
      }
    }
    check();
    if (!over) {
      self.later(
          self.configs.electionTimeout(),
          () -> {
            waiting = 0;
            check();
          });
    }
  }

  private void ask(MongodContext voter) {
    Elections.Vote vote = voter.elections.asked(request);
    voter.reply(self, () -> answered(vote));
  }

  private void answered(Elections.Vote vote) {
    if (over) {
      return;
    }
    waiting--;
    granted += vote.granted() ? 1 : 0;
    self.elections.learnTerm(vote.term());
    if (self.term > request.term()) {
      waiting = 0;
      granted = 0;
    }
    check();
  }

  private void check() {
    boolean won = granted >= self.configs.majority();
    if (!over && (won || waiting == 0)) {
      over = true;
      then.accept(won);
    }
  }
}
