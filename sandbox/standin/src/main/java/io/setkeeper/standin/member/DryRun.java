package io.setkeeper.standin.member;

import de.bwaldvogel.mongo.bson.Document;
import io.setkeeper.standin.replset.MemberConfig;
import io.setkeeper.standin.replset.MemberState;
import io.setkeeper.standin.store.Fields;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The dry-run election that a member holds before a real one, as mongod does. It asks each voter
 * whether it would vote for this member.
 *
 * <p>A real election raises the term, and so deposes the current leader even if the candidate
 * loses. After a lost dry run, a primary that was just elected keeps its role.
 */
final class DryRun {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Member member;
  private final HeartbeatHandler beats;
  private final Report own;

  DryRun(Member member) {
    this.member = member;
    this.beats = new HeartbeatHandler(member, member.peers());
    this.own = new View(member, member.peers()).report();
  }

  /** Whether a majority of the config's voters would vote for this member. */
  boolean isWon() throws InterruptedException {
    var config = member.saved().orElseThrow().config();
    var others =
        config.members().stream()
            .filter(MemberConfig::votesNow)
            .map(MemberConfig::host)
            .filter(host -> !member.isOwn(host))
            .toList();
    int votes = 1;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var answers = new ExecutorCompletionService<Boolean>(threads);
      others.forEach(host -> answers.submit(() -> wouldVote(host)));
      for (int heard = 0; heard < others.size() && votes < config.majorityVoteCount(); heard++) {
        var answer = answers.poll(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        if (answer == null) {
          break;
        }
        votes += answer.state() == Future.State.SUCCESS && answer.resultNow() ? 1 : 0;
      }
      threads.shutdownNow();
    }
    return votes >= config.majorityVoteCount();
  }

  /**
   * Whether this voter would vote for the member. It refuses a candidate whose log is behind its
   * own, as MongoDB's replSetRequestVotes does. The comparison includes Raft's own entries, because
   * the first entries of a primary's term may be all that its voters lack.
   *
   * <p>A voter also refuses if it leads in a later term, has no Raft log to vote with, or is
   * shutting down.
   *
   * <p>A later term alone is no reason to refuse here. mongod would adopt that term and run again,
   * but Raft learns a later term only by running for election.
   */
  private boolean wouldVote(String host) throws InterruptedException {
    try (var client = PeerClient.connect(host, TIMEOUT, () -> {})) {
      Document reply = client.run(beats.ask(host), TIMEOUT);
      if (!Fields.isTrue(reply, "ok") || !(reply.get("report") instanceof Document report)) {
        return false;
      }
      var voter = Report.fromDocument(report);
      boolean leads = voter.state() == MemberState.PRIMARY && voter.term() > own.term();
      return voter.invited()
          && !voter.leaving()
          && !leads
          && voter.logEnd().compareTo(own.logEnd()) <= 0;
    } catch (IOException _) {
      return false;
    }
  }
}
