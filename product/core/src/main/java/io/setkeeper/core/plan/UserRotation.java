package io.setkeeper.core.plan;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.core.users.UsersView;
import java.util.List;
import java.util.Optional;

/**
 * The plan that gives a declared user a new password without a failed authentication.
 *
 * <p>A user has one password, and clients log in whenever their pool grows. So two users take
 * turns:
 *
 * <pre>
 *   Secret: app      MongoDB: app
 *   Secret: app-alt  MongoDB: app, app-alt    begun: the clients move, for as long as they need
 *   Secret: app-alt  MongoDB: app-alt         finished, on a second command
 * </pre>
 *
 * <p>The plan changes only the Secret and the request; the sidecar does the rest. If a tool writes
 * the former Secret back, both users keep working. The mark then shows that the new user is the
 * undeclared one, so the plan does not drop it and call that a rotation.
 *
 * <p>No user is dropped while any member has a connection of it, has just had one, or can't be
 * asked.
 *
 * @param user the user that the Secret declares now
 * @param mark the name that an unfinished rotation has written into the Secret
 * @param orders the entries of {@link Annotations#DROP_USERS}
 * @param force whether a user may be dropped although clients may use it
 */
public record UserRotation(
    String secret,
    Principal user,
    Optional<String> mark,
    List<String> orders,
    UsersView view,
    UserCensus census,
    boolean force) {

  private static final String SUFFIX = "-alt";

  /** The user that takes turns with this one. */
  public static Principal other(Principal user) {
    String name = user.name();
    return Principal.user(
        name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name + SUFFIX,
        user.database());
  }

  /** The users that the Secret declared before, and that still exist. */
  public List<UsersView.Stored> former() {
    return view instanceof UsersView.Known known
        ? known.stored().stream()
            .filter(it ->
                it.secret().equals(Optional.of(secret))
                    && !it.principal().equals(user)
                    && !isDeclaredElsewhere(it.principal()))
            .toList()
        : List.of();
  }

  /** Whether the Secret has the new user. That both users exist does not show which one is new. */
  public boolean hasBegun() {
    return mark.equals(Optional.of(user.name()));
  }

  /**
   * The orders for either user that must not stay. One for the present user would drop it as soon
   * as it is the former.
   */
  public List<String> spentOrders() {
    return orders.stream()
        .filter(it -> it.startsWith(user + "/") || it.startsWith(other(user) + "/"))
        .filter(it -> former().stream().noneMatch(stored -> stored.order().equals(it)))
        .toList();
  }

  /**
   * The next step towards two working users.
   *
   * @param hasSwitched whether this command has changed the Secret. It does not do so twice.
   */
  public Next<UserRotationStep> begin(boolean hasSwitched) {
    if (hasSwitched && !hasBegun()) {
      return writtenBack();
    }
    return notReady()
        .orElseGet(() -> hasBegun() ? notEverywhere().orElseGet(Next.Finished::new) : switchUser());
  }

  private Next<UserRotationStep> switchUser() {
    Principal next = other(user);
    if (isDeclaredElsewhere(next) || (census.has(next) && !isFormer(next))) {
      return new Next.Refuse<>(UserRotationReason.NAME_TAKEN.with(next, secret));
    }
    return inUse(next)
        .filter(_ -> isFormer(next))
        .orElse(
            new Next.Do<>(
                spentOrders().isEmpty()
                    ? UserRotationStep.SWITCH_USER
                    : UserRotationStep.REMOVE_ORDERS));
  }

  /** The next step towards the new user alone. */
  public Next<UserRotationStep> finish() {
    return mark.isPresent() && !hasBegun() ? writtenBack() : notReady().orElseGet(this::dropFormer);
  }

  private Next<UserRotationStep> dropFormer() {
    if (former().stream().anyMatch(it -> !orders.contains(it.order()))) {
      return former().stream()
          .flatMap(it -> inUse(it.principal()).stream())
          .findFirst()
          .orElse(new Next.Do<>(UserRotationStep.ORDER_DROP));
    }
    if (!former().isEmpty()) {
      return new Next.Wait<>(UserRotationReason.AWAIT_DROP.with(former().getFirst().principal()));
    }
    if (!spentOrders().isEmpty()) {
      return new Next.Do<>(UserRotationStep.REMOVE_ORDERS);
    }
    return mark.isPresent() ? new Next.Do<>(UserRotationStep.REMOVE_MARK) : new Next.Finished<>();
  }

  private Optional<Next<UserRotationStep>> notReady() {
    List<UserStatus> own =
        UserStatus.of(view).stream()
            .filter(
                it -> !(view instanceof UsersView.Known) || it.secret().equals(Optional.of(secret)))
            .toList();
    boolean isReady =
        own.stream()
            .anyMatch(it ->
                it.state() == UserStatus.State.READY && it.principal().equals(Optional.of(user)));
    return own.stream()
        .filter(it -> it.state() == UserStatus.State.PROBLEM)
        .findFirst()
        .<Next<UserRotationStep>>map(
            it -> new Next.Refuse<>(UserRotationReason.USER_PROBLEM.with(it.text())))
        .or(() ->
            isReady
                ? Optional.empty()
                : Optional.of(new Next.Wait<>(UserRotationReason.AWAIT_SIDECAR.with(user))));
  }

  /** A client that reads from a secondary logs in there. */
  private Optional<Next<UserRotationStep>> notEverywhere() {
    return Optional.of(census.lacking(user))
        .filter(it -> !it.isEmpty())
        .map(it -> new Next.Wait<>(UserRotationReason.AWAIT_MEMBERS.with(it, user)));
  }

  private Optional<Next<UserRotationStep>> inUse(Principal candidate) {
    if (force) {
      return Optional.empty();
    }
    if (census.sharded()) {
      return Optional.of(new Next.Refuse<>(UserRotationReason.BEHIND_MONGOS.with(candidate)));
    }
    if (!census.clientsOf(candidate).isEmpty()) {
      return Optional.of(
          new Next.Refuse<>(
              UserRotationReason.IN_USE.with(
                  candidate, census.clientsOf(candidate), UserAnnotations.connectionOf(secret))));
    }
    if (!census.authenticationsOf(candidate).isEmpty()) {
      return Optional.of(
          new Next.Wait<>(
              UserRotationReason.JUST_USED.with(
                  candidate, UserCensus.RECENT, census.authenticationsOf(candidate))));
    }
    return Optional.of(census.silent())
        .filter(it -> !it.isEmpty())
        .map(it -> new Next.Wait<>(UserRotationReason.MEMBER_SILENT.with(it, candidate)));
  }

  private Next<UserRotationStep> writtenBack() {
    return new Next.Refuse<>(
        UserRotationReason.WRITTEN_BACK.with(secret, user.name(), mark.orElse(other(user).name())));
  }

  private boolean isFormer(Principal principal) {
    return former().stream().anyMatch(it -> it.principal().equals(principal));
  }

  private boolean isDeclaredElsewhere(Principal principal) {
    return view instanceof UsersView.Known known
        && known.declared().stream()
            .anyMatch(it -> it.principal().equals(principal) && !it.secret().equals(secret));
  }
}
