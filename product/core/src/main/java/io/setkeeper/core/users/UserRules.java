package io.setkeeper.core.users;

import io.setkeeper.core.users.UserStatus.State;
import io.setkeeper.core.users.UsersView.Binding;
import io.setkeeper.core.users.UsersView.Declared;
import io.setkeeper.core.users.UsersView.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules for each user and role. A problem of one never holds up another.
 *
 * <ul>
 *   <li>A principal gets its mark in the command that creates it. One without a mark is a person's,
 *       and is never changed, unless it has replaced one with a mark.
 *   <li>A user is updated in place. Dropping it would end the permissions of its open connections.
 *   <li>A connection Secret is written when a majority has the user, so no election takes back
 *       credentials that an application has got.
 *   <li>A principal is dropped only by a request that names its id. So a request that stays in a
 *       manifest does not drop a later one of the same name. The request waits while the principal
 *       is declared, while its Secret can't be read, and while the connection Secret may still have
 *       it.
 * </ul>
 */
record UserRules(UsersView.Known view) {

  List<UserStatus> statuses() {
    List<UserStatus> all = new ArrayList<>();
    view.declared().forEach(it -> all.add(of(it)));
    view.unusable()
        .forEach(it ->
            all.add(
                new UserStatus(
                    Optional.empty(),
                    Optional.of(it.secret()),
                    State.PROBLEM,
                    it.why(),
                    Optional.empty())));
    for (Stored stored : view.stored()) {
      stored
          .secret()
          .filter(secret -> !view.isUnusable(secret) && !isDeclared(stored.principal()))
          .ifPresent(secret -> all.add(undeclared(stored, secret)));
    }
    Stream.of(Principal.Kind.values())
        .flatMap(this::faults)
        .forEach(it -> all.add(UserStatus.unnamed(State.PROBLEM, it)));
    return all;
  }

  private UserStatus of(Declared wanted) {
    Optional<Stored> stored = view.stored(wanted.principal());
    if (stored.filter(it -> it.secret().isEmpty()).isPresent()) {
      return is(
          wanted,
          State.PROBLEM,
          ("it exists, but Setkeeper did not create it and does not change it. Use another name"
                  + " in Secret %s, or let Setkeeper manage it"
                  + " (docs/security/users.md#manage-an-existing-user)")
              .formatted(wanted.secret()));
    }
    String owner = owner(wanted.principal());
    if (!owner.equals(wanted.secret())) {
      return is(
          wanted,
          State.PROBLEM,
          "it belongs to Secret %s. Use another name in Secret %s"
              .formatted(owner, wanted.secret()));
    }
    if (!wanted.missingRoles().isEmpty()) {
      return lacks(wanted, wanted.missingRoles().getFirst());
    }
    if (stored.isEmpty()) {
      return due(UserChange.Type.CREATE, wanted, "Secret %s declares it".formatted(owner));
    }
    if (!wanted.differences().isEmpty()) {
      return due(
          UserChange.Type.UPDATE,
          wanted,
          "it differs from Secret %s in its %s"
              .formatted(owner, String.join(" and ", wanted.differences())));
    }
    if (!stored.get().secret().equals(Optional.of(owner))) {
      return due(UserChange.Type.UPDATE, wanted, "Secret %s declares it now".formatted(owner));
    }
    return switch (wanted.binding()) {
      case Binding.Current(Optional<String> options) ->
          is(
                  wanted,
                  State.READY,
                  ready(wanted) + wanted.warning().map(it -> ". Warning: " + it).orElse(""))
              .recommending(options);
      case Binding.Unwritable(String why) -> is(wanted, State.PROBLEM, why);
      case Binding.Outdated(boolean committed) when committed ->
          due(
              UserChange.Type.PUBLISH,
              wanted,
              "a majority has %s, and the Secret is not up to date"
                  .formatted(wanted.principal().described()));
      case Binding.Outdated _ ->
          is(
              wanted,
              State.PENDING,
              "its connection Secret is written when a majority has the user");
    };
  }

  private static String ready(Declared wanted) {
    if (!wanted.principal().isUser()) {
      return "from Secret " + wanted.secret();
    }
    String roles =
        wanted.roles().stream().map(Principal::toString).collect(Collectors.joining(", "));
    return "%s; connection Secret %s"
        .formatted(
            roles.isEmpty() ? "no roles" : roles, UserAnnotations.connectionOf(wanted.secret()));
  }

  /** Of two Secrets that declare one name, the one that had it first keeps it. */
  private String owner(Principal principal) {
    List<String> secrets =
        view.declared().stream()
            .filter(it -> it.principal().equals(principal))
            .map(Declared::secret)
            .toList();
    return view.stored(principal)
        .flatMap(Stored::secret)
        .filter(it -> secrets.contains(it) || view.isUnusable(it))
        .orElse(secrets.getFirst());
  }

  private UserStatus lacks(Declared wanted, Principal role) {
    String fact =
        "Secret %s names %s, which does not exist".formatted(wanted.secret(), role.described());
    if (!isDeclared(role)) {
      return is(wanted, State.PROBLEM, fact + ". " + BuiltInRoles.remedy(role));
    }
    boolean rolesProgress =
        view.declared().stream()
            .filter(it -> !it.principal().isUser() && it.missingRoles().isEmpty())
            .anyMatch(it -> of(it).change().isPresent());
    return rolesProgress
        ? is(wanted, State.PENDING, fact + " yet")
        : is(
            wanted,
            State.PROBLEM,
            fact + ". Correct that role's Secret; roles can't inherit from each other in a cycle");
  }

  private UserStatus undeclared(Stored stored, String secret) {
    Principal principal = stored.principal();
    String annotation = principal.kind().droppedBy();
    if (!view.annotations().orders(principal.kind()).contains(stored.order())) {
      return UserStatus.named(
          principal,
          secret,
          State.UNDECLARED,
          "no longer declared, but it still exists. To drop it, annotate the StatefulSet with %s=%s"
              .formatted(annotation, stored.order()));
    }
    return stillNeeded(principal, secret)
        .map(why ->
            UserStatus.named(
                principal,
                secret,
                State.UNDECLARED,
                "the request to drop it is postponed, because " + why))
        .orElseGet(() ->
            due(
                new UserChange(UserChange.Type.DROP, principal, secret),
                annotation + " requests it, and no Secret declares it"));
  }

  private Optional<String> stillNeeded(Principal principal, String secret) {
    for (Declared other : view.declared()) {
      if (other.roles().contains(principal)) {
        return Optional.of("Secret %s still names it".formatted(other.secret()));
      }
      if (other.secret().equals(secret) && of(other).state() != State.READY) {
        return Optional.of("its successor %s is not ready".formatted(other.principal()));
      }
    }
    return view.unusable().stream()
        .filter(_ -> !principal.isUser())
        .findFirst()
        .map(it -> "Secret %s may still name it".formatted(it.secret()));
  }

  /** A request whose principal is gone has been carried out, and is no fault. */
  private Stream<String> faults(Principal.Kind kind) {
    List<String> faults = new ArrayList<>();
    view.annotations()
        .fault(kind)
        .ifPresent(it -> faults.add(it + ". Use a comma-separated list of Secret names"));
    List<String> orders = view.annotations().orders(kind);
    if (!orders.stream().allMatch(it -> it.matches(".+@.+/\\w+"))) {
      faults.add(
          "an entry of the annotation %s is not NAME@DATABASE/ID. Copy it from setkeeper status, which shows it for a %s that is no longer declared"
              .formatted(kind.droppedBy(), kind.word()));
    }
    view.stored().stream()
        .filter(it -> orders.contains(it.order()) && isDeclared(it.principal()))
        .forEach(it ->
            faults.add(
                ("%s is not dropped, because a Secret declares it. Remove the declaration, or"
                        + " the request in %s")
                    .formatted(it.principal().described(), kind.droppedBy())));
    return faults.stream();
  }

  private boolean isDeclared(Principal principal) {
    return view.declared().stream().anyMatch(it -> it.principal().equals(principal));
  }

  private UserStatus due(UserChange.Type type, Declared wanted, String why) {
    return due(new UserChange(type, wanted.principal(), wanted.secret()), why);
  }

  private UserStatus due(UserChange change, String why) {
    String failure = view.failures().get(change.principal());
    return failure != null
        ? UserStatus.named(change.principal(), change.secret(), State.PROBLEM, failure)
        : new UserStatus(
            Optional.of(change.principal()),
            Optional.of(change.secret()),
            State.PENDING,
            why,
            Optional.of(change));
  }

  private static UserStatus is(Declared wanted, State state, String detail) {
    return UserStatus.named(wanted.principal(), wanted.secret(), state, detail);
  }
}
