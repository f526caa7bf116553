package io.setkeeper.keeper.users;

import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserChange;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.core.users.UsersView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The users as a standby sees them. Its declarations are copies, which may be outdated or have
 * other names. So each change except that of a connection Secret becomes a problem. Pure.
 */
final class StandbyUsers {
  private StandbyUsers() {}

  static UsersView of(UsersView.Known read) {
    List<UsersView.Stored> stored =
        read.stored().stream().map(it -> withOwnSecret(it, read)).toList();
    Function<Map<Principal, String>, UsersView> view =
        failures ->
            new UsersView.Known(
                read.annotations(), read.declared(), read.unusable(), stored, failures);
    Map<Principal, String> refused = new HashMap<>(read.failures());
    for (UserStatus status : UserStatus.of(view.apply(read.failures()))) {
      String why =
          status.detail()
              + ", but only the active site changes users and roles. Give both sites the same declarations, because these apply after a switch or a promotion";
      status
          .change()
          .filter(it -> it.type() != UserChange.Type.PUBLISH)
          .ifPresent(it -> refused.put(it.principal(), why));
    }
    return view.apply(refused);
  }

  private static UsersView.Stored withOwnSecret(UsersView.Stored stored, UsersView.Known read) {
    return read.declared().stream()
        .filter(it -> it.principal().equals(stored.principal()) && stored.secret().isPresent())
        .findFirst()
        .map(it -> new UsersView.Stored(stored.principal(), stored.id(), Optional.of(it.secret())))
        .orElse(stored);
  }
}
