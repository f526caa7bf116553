package io.setkeeper.simulator.cluster;

import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.invariant.ConvergedState;
import io.setkeeper.simulator.kubernetes.Names;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The state that a set with a source reaches when nothing disturbs it. It is compared with the
 * source's original members, not with what the sidecars have recorded of them.
 */
record MigratedState(SourceSet source, StatefulSetView.Known wanted, Mongod.InSet primary) {

  /** The first thing that the set lacks in a recorded phase; empty if it has converged. */
  Optional<String> lacks(Join.Phase phase) {
    Join.Phase requested = wanted.annotations().join().phase().orElse(phase);
    if (phase != requested && phase != Join.Phase.FINISHED) {
      return Optional.of("the phase is %s instead of %s".formatted(phase, requested));
    }
    return switch (phase) {
      case FOLLOW, ANNOUNCE, LEAVE ->
          originalSource().or(() -> passivePods(phase)).or(this::health);
      case TAKE_OVER -> sourceMember(Member::voting, " still votes").or(this::ordinarySet);
      case FINISH -> Optional.of("the migration has not finished");
      case FINISHED -> sourceMember(_ -> true, " is still a member").or(this::ordinarySet);
    };
  }

  private Optional<String> ordinarySet() {
    return ConvergedState.lacks(wanted, primary, Names::host);
  }

  private Optional<String> sourceMember(Predicate<Member> isWrong, String what) {
    return members()
        .filter(source::includes)
        .filter(isWrong)
        .findFirst()
        .map(it -> it.host() + what);
  }

  /** An arbiter comes back with another {@code _id}. */
  private Optional<String> originalSource() {
    return source.members().stream()
        .filter(original ->
            primary
                .config()
                .member(original.host())
                .filter(it -> original.arbiterOnly() ? it.arbiterOnly() : it.equals(original))
                .isEmpty())
        .findFirst()
        .map(it -> it.host() + " is not the member that it was");
  }

  private Optional<String> passivePods(Join.Phase phase) {
    List<Member> pods = primary.config().without(source::includes).members();
    Optional<String> active =
        pods.stream()
            .filter(it ->
                it.voting()
                    || phase == Join.Phase.LEAVE
                    || (phase == Join.Phase.FOLLOW && !it.hidden())
                    || wanted.ordinalOf(it.host()).stream().noneMatch(wanted::wants))
            .findFirst()
            .map(it -> "%s is not what %s leads to".formatted(it.host(), phase));
    return active.or(() ->
        wanted
            .dataOrdinals()
            .mapToObj(Names::host)
            .filter(host -> phase != Join.Phase.LEAVE && primary.config().member(host).isEmpty())
            .findFirst()
            .map(host -> host + " is not a member"));
  }

  private Optional<String> health() {
    return primary.committed()
        ? members()
            .filter(it -> !Quorum.isHealthy(it, primary) && !Quorum.isRunningArbiter(it, primary))
            .findFirst()
            .map(it -> it.host() + " is not healthy")
        : Optional.of("the config is not committed");
  }

  private Stream<Member> members() {
    return primary.config().members().stream();
  }
}
