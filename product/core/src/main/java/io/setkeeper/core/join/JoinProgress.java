package io.setkeeper.core.join;

import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The progress of a migration, from the state ConfigMap and the newest config that a pod has.
 *
 * @param phase the recorded phase
 * @param complete whether the config is what that phase leads to. Members may still be syncing.
 */
public record JoinProgress(
    Join.Phase phase,
    boolean complete,
    List<Member> sourceMembers,
    List<Member> ownMembers,
    Optional<Member> primary) {

  public JoinProgress {
    sourceMembers = List.copyOf(sourceMembers);
    ownMembers = List.copyOf(ownMembers);
  }

  /** Empty if the set is not being migrated, and never was. */
  public static Optional<JoinProgress> of(Snapshot snapshot) {
    if (!(snapshot.record() instanceof PersistedState.Initiated record)) {
      return snapshot.join().map(JoinProgress::withoutConfig);
    }
    return record
        .join()
        .map(join ->
            snapshot.pods().stream()
                .flatMap(pod ->
                    snapshot.mongod(pod.name()) instanceof Mongod.InSet in
                            && record.isOf(in.config())
                        ? Stream.of(Map.entry(pod.name(), in))
                        : Stream.empty())
                .max(
                    Map.Entry.comparingByValue(
                        Comparator.comparingLong(
                                (Mongod.InSet in) -> in.config().version().version())
                            .thenComparingLong(Mongod.InSet::term)
                            .thenComparing(Mongod.InSet::writable)
                            .thenComparing(in -> in.primary().isPresent())))
                .map(it -> seenBy(snapshot.seenFrom(it.getKey()), record, join, it.getValue()))
                .orElseGet(() -> withoutConfig(join)));
  }

  private static JoinProgress withoutConfig(Join join) {
    return new JoinProgress(join.phase(), isOver(join), List.of(), List.of(), Optional.empty());
  }

  private static boolean isOver(Join join) {
    return join.phase() == Join.Phase.FINISHED
        || (join.phase() == Join.Phase.LEAVE && join.added().isEmpty() && join.voters().isEmpty());
  }

  private static JoinProgress seenBy(
      Snapshot snapshot, PersistedState.Initiated record, Join join, Mongod.InSet mongod) {
    ReplicaSetConfig config = mongod.config();
    List<Member> source = SourceMembers.of(snapshot, config);
    List<Member> own = config.without(source::contains).members();
    boolean complete =
        snapshot.statefulSet() instanceof StatefulSetView.Known set
            && switch (join.phase()) {
              case FOLLOW ->
                  join.isPassive()
                      && own.stream().noneMatch(Member::voting)
                      && set.dataOrdinals().allMatch(join.added()::contains);
              case ANNOUNCE ->
                  set.dataOrdinals().allMatch(join.added()::contains)
                      && own.stream()
                          .noneMatch(it ->
                              it.voting()
                                  || (it.hidden()
                                      && MemberNames.ordinal(snapshot, set, it.host()).stream()
                                          .noneMatch(ordinal ->
                                              set.annotations()
                                                  .member(ordinal)
                                                  .hidden()
                                                  .orElse(false))));
              case TAKE_OVER ->
                  mongod.writable()
                      && mongod.committed()
                      && !record.hasReplaced(config)
                      && source.stream().allMatch(it -> it.votes() == 0);
              case FINISH, FINISHED, LEAVE -> isOver(join);
            };
    return new JoinProgress(join.phase(), complete, source, own, mongod.primary());
  }
}
