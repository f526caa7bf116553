package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.users.UserChange;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.core.users.UsersView;
import java.util.List;
import java.util.Optional;

/**
 * The rule that makes users and roles as their Secrets declare them ({@link UserStatus}).
 *
 * <p>It comes after every other rule, and acts only when none of them has a change to make and this
 * pod stays. So it delays no reconfig and no step-down by more than the one command that is in
 * progress. It does not wait for a whole set: a password must change while a member is down, too.
 *
 * <p>A bad declaration leaves the set whole. Upgrades and rollouts wait for a whole set, and a
 * mistyped role must not stop them.
 */
final class DeclaredUsers {
  private static final String RULE = "users";

  private DeclaredUsers() {}

  /**
   * The decision of the pass.
   *
   * @param otherwise what the other rules have decided
   */
  static Decision decide(PrimaryView view, Decision otherwise) {
    List<UserStatus> all = UserStatus.of(view.snapshot().users());
    if (all.isEmpty()
        || view.snapshot().join().filter(it -> it.phase() == Join.Phase.LEAVE).isPresent()
        || PrimaryReconciler.isDue(otherwise)
        || view.snapshot().selfPod().filter(Pod::terminating).isPresent()) {
      return otherwise;
    }
    for (UserStatus status : all) {
      if (status.change().isPresent() && !isPostponed(view, status)) {
        UserChange change = status.change().get();
        return new Decision.Act(
            new Action.ChangeUser(change), Reason.of(RULE, change.what(), status.detail()));
      }
    }
    if (!(otherwise instanceof Decision.Converged)) {
      return otherwise;
    }
    Optional<UserStatus> postponed = all.stream().filter(it -> isPostponed(view, it)).findFirst();
    if (postponed.isPresent()) {
      return new Decision.Converged(
          Reason.of(
              RULE,
              "Not changing existing users and roles until the migration has finished",
              postponed.get().text()));
    }
    return first(all, UserStatus.State.PENDING)
        .<Decision>map(
            why -> new Decision.Wait(Reason.of(RULE, "Waiting for the declared users", why)))
        .or(() ->
            first(all, UserStatus.State.PROBLEM)
                .filter(_ -> otherwise.reason().rule().equals(ConvergenceStatus.RULE))
                .map(why ->
                    new Decision.Converged(
                        Reason.of(
                            RULE,
                            "Nothing to do, but a declared user or role has a problem",
                            why))))
        .orElse(otherwise);
  }

  /** The source of a migration may have declared the same user, and its clients still use it. */
  private static boolean isPostponed(PrimaryView view, UserStatus status) {
    if (!view.situation().changesUsers()) {
      return status.change().filter(it -> it.type() != UserChange.Type.PUBLISH).isPresent();
    }
    return view.snapshot().join().isPresent()
        && !onlyChangesItsSecret(view, status)
        && status
            .change()
            .filter(it -> it.type() == UserChange.Type.UPDATE || it.type() == UserChange.Type.DROP)
            .isPresent();
  }

  /** A copy of the source's declaration under another name changes no password and no role. */
  private static boolean onlyChangesItsSecret(PrimaryView view, UserStatus status) {
    return view.snapshot().users() instanceof UsersView.Known users
        && users.declared().stream()
            .anyMatch(it ->
                it.differences().isEmpty()
                    && status
                        .change()
                        .equals(
                            Optional.of(
                                new UserChange(
                                    UserChange.Type.UPDATE, it.principal(), it.secret()))));
  }

  private static Optional<String> first(List<UserStatus> all, UserStatus.State state) {
    return all.stream().filter(it -> it.state() == state).map(UserStatus::text).findFirst();
  }
}
