package io.setkeeper.simulator.mutant;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.core.users.UsersView.Binding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** What the mutants of the rule for users see instead of the truth. */
final class UserViews {

  private UserViews() {}

  static Snapshot allMarked(Snapshot snapshot) {
    return change(
        snapshot,
        v ->
            new UsersView.Known(
                v.annotations(),
                v.declared(),
                v.unusable(),
                v.stored().stream()
                    .map(it ->
                        new UsersView.Stored(
                            it.principal(), it.id(), it.secret().or(() -> Optional.of("any"))))
                    .toList(),
                v.failures()));
  }

  static Snapshot withoutUnusable(Snapshot snapshot) {
    return change(
        snapshot,
        v ->
            new UsersView.Known(
                v.annotations(), v.declared(), List.of(), v.stored(), v.failures()));
  }

  static Snapshot ordersByName(Snapshot snapshot) {
    return change(
        snapshot,
        v -> {
          Map<String, String> texts = new HashMap<>(v.annotations().texts());
          texts.computeIfPresent(
              Annotations.DROP_USERS,
              (_, orders) ->
                  v.stored().stream()
                      .filter(it -> orders.contains(it.principal() + "/"))
                      .map(UsersView.Stored::order)
                      .collect(Collectors.joining(",")));
          return new UsersView.Known(
              new UserAnnotations(texts), v.declared(), v.unusable(), v.stored(), v.failures());
        });
  }

  static Snapshot allCommitted(Snapshot snapshot) {
    return declared(
        snapshot,
        it ->
            with(
                it,
                it.differences(),
                it.binding() instanceof Binding.Outdated
                    ? new Binding.Outdated(true)
                    : it.binding()));
  }

  static Snapshot withoutDrift(Snapshot snapshot) {
    return declared(
        snapshot,
        it -> it.binding() instanceof Binding.Current ? with(it, List.of(), it.binding()) : it);
  }

  private static UsersView.Declared with(
      UsersView.Declared it, List<String> differences, Binding binding) {
    return new UsersView.Declared(
        it.secret(), it.principal(), it.roles(), it.missingRoles(), differences, binding);
  }

  private static Snapshot declared(Snapshot snapshot, UnaryOperator<UsersView.Declared> each) {
    return change(
        snapshot,
        v ->
            new UsersView.Known(
                v.annotations(),
                v.declared().stream().map(each).toList(),
                v.unusable(),
                v.stored(),
                v.failures()));
  }

  private static Snapshot change(Snapshot snapshot, UnaryOperator<UsersView.Known> change) {
    return snapshot.users() instanceof UsersView.Known known
        ? snapshot.withUsers(change.apply(known))
        : snapshot;
  }
}
