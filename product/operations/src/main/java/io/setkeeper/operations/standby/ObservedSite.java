package io.setkeeper.operations.standby;

import io.setkeeper.core.join.Sites;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.UserRotation;
import io.setkeeper.core.plan.migration.MigrationPlanReason;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.StepResult;
import java.util.List;
import java.util.Optional;

/**
 * One site of a replica set. Pure.
 *
 * @param newest the answer with this site's newest config
 * @param sites the roles in that config
 */
record ObservedSite(
    ObservedSet set, StatefulSetView.Known wanted, Mongod.InSet newest, Sites sites) {
  /** Empty if the set has no standby, or no pod answers as a member. */
  static Optional<ObservedSite> of(ObservedSet set) {
    Snapshot snapshot = set.snapshot();
    if (!(snapshot.statefulSet() instanceof StatefulSetView.Known wanted)
        || !(snapshot.record() instanceof PersistedState.Initiated)) {
      return Optional.empty();
    }
    return Sites.newestMember(snapshot)
        .flatMap(
            in -> Sites.of(snapshot, in.config()).map(it -> new ObservedSite(set, wanted, in, it)));
  }

  static boolean isRemoved(Snapshot snapshot) {
    return Situation.of(snapshot)
        .joinAs(SiteRole.STANDBY)
        .filter(it -> it.phase() == Join.Phase.LEAVE)
        .isPresent();
  }

  Snapshot snapshot() {
    return set.snapshot();
  }

  ReplicaSetConfig config() {
    return newest.config();
  }

  long version() {
    return config().version().version();
  }

  boolean isActive() {
    return sites.role() == SiteRole.ACTIVE;
  }

  /** Whether this site has the primary and all votes, and has recorded that. */
  boolean hasTakenOver() {
    return sites.isIndependent()
        && newest.writable()
        && newest.committed()
        && snapshot().join().isEmpty();
  }

  List<String> names(List<Member> members) {
    return members.stream().map(it -> MemberNames.of(snapshot(), it)).toList();
  }

  /**
   * The Secrets with which this site would change or create a user or a role, once it is active.
   */
  List<String> differingSecrets() {
    return snapshot().users() instanceof UsersView.Known users
        ? users.declared().stream()
            .filter(it -> !it.differences().isEmpty() || users.stored(it.principal()).isEmpty())
            .map(UsersView.Declared::secret)
            .toList()
        : List.of();
  }

  /**
   * The Secrets whose user exists under both of its names. Only the active site knows which is the
   * new one.
   */
  List<String> rotatingSecrets() {
    if (!(snapshot().users() instanceof UsersView.Known users)) {
      return List.of();
    }
    List<Principal> undeclared =
        users.stored().stream()
            .filter(it -> it.secret().isPresent())
            .map(UsersView.Stored::principal)
            .filter(it -> users.declared().stream().noneMatch(own -> own.principal().equals(it)))
            .toList();
    return users.declared().stream()
        .filter(it ->
            it.principal().kind() == Principal.Kind.USER
                && undeclared.contains(UserRotation.other(it.principal())))
        .map(UsersView.Declared::secret)
        .toList();
  }

  /** How clients connect to this site. */
  StepReason connection() {
    return wanted.users().connections().isEmpty()
        ? StandbyReason.CONNECTION_STRING.with()
        : StandbyReason.CONNECTION_SECRETS.with(wanted.users().connections());
  }

  /** The wait for the sidecars' next change. */
  StepResult waiting() {
    return new StepResult.Waiting(
        set.status().whole()
            ? MigrationPlanReason.SIDECARS_WORK.with()
            : StandbyReason.PROGRESS.with(set.status().obstacle()));
  }
}
