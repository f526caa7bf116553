package io.setkeeper.simulator.mutant;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.join.SourceMembers;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** What the mutants of a migration see or decide. */
final class MigrationFlaws {
  private MigrationFlaws() {}

  static Snapshot withoutSilentSeeds(Snapshot s) {
    return s.sources().values().stream().allMatch(Mongod.Unknown.class::isInstance)
        ? request(s, _ -> Join.Request.NONE)
        : s;
  }

  static Snapshot requesting(Snapshot s, UnaryOperator<Join.Phase> change) {
    return request(
        s,
        it ->
            new Join.Request(
                it.seeds(),
                it.replicaSetId(),
                Optional.of(change.apply(it.phase().orElse(Join.Phase.FOLLOW))),
                it.retry()));
  }

  static Snapshot withoutRemovals(Snapshot s) {
    return recorded(s, it -> new Join(it.phase(), it.seeds(), it.voters(), it.added()));
  }

  static Snapshot withoutPriorities(Snapshot s) {
    return recorded(
        s,
        it ->
            it.withVoters(
                it.voters().stream()
                    .map(voter -> new Join.Voter(voter.host(), 1, voter.arbiter()))
                    .toList()));
  }

  static Snapshot alreadyLeft(Snapshot s) {
    return recorded(
        s,
        it ->
            it.phase() == Join.Phase.LEAVE
                ? new Join(it.phase(), it.seeds(), List.of(), Set.of())
                : it);
  }

  static Decision takingAllVotes(Snapshot s, Decision decision) {
    return SnapshotChanges.to(
        decision,
        (from, to) ->
            to.voters().size() < from.voters().size()
                ? to.withMembers(
                    to.members().stream()
                        .map(it -> SourceMembers.includes(s, to, it) ? it.with(0, 0) : it)
                        .toList())
                : to);
  }

  private static Snapshot request(Snapshot s, UnaryOperator<Join.Request> change) {
    return SnapshotChanges.statefulSet(
        s, StatefulSetEdits.annotate(it -> it.withJoin(change.apply(it.join()))));
  }

  private static Snapshot recorded(Snapshot s, UnaryOperator<Join> change) {
    return s.record() instanceof PersistedState.Initiated record
        ? s.withRecord(record.join().map(change).map(record::with).orElse(record))
        : s;
  }
}
