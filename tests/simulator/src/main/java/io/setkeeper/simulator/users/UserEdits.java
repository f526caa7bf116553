package io.setkeeper.simulator.users;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.mongod.SimulatedUsers;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * A person who declares users, and keeps changing them while the faults last. Two declarations are
 * bad for good: one Secret is missing, and one names a person's user.
 */
public final class UserEdits {
  static final String APP = "app";
  private static final Principal ROLE = Principal.role("clerk", "shop");

  private final SimulatedCluster cluster;
  private final SimulatedUsers users;
  private final SeededRandom random;
  private final List<Declaration> history = new ArrayList<>();
  private final long end;

  private enum Edit {
    NEW_PASSWORD,
    OTHER_USER,
    WRITE_BACK,
    DELETE_SECRET,
    ORDER_DROP,
    CHANGE_BY_HAND,
    DROP_BY_HAND
  }

  /**
   * @param end the moment of the last edit
   */
  public UserEdits(SimulatedCluster cluster, SeededRandom random, long end) {
    this.cluster = cluster;
    this.users = cluster.users();
    this.random = random;
    this.end = end;
    users.onChange = new UserInvariants(cluster)::check;
    users.annotations.put(Annotations.ROLES, "clerk");
    users.annotations.put(Annotations.USERS, "missing,taken," + APP);
    users.secrets.put("clerk", new Declaration.Role("clerk", ROLE, List.of(), Set.of()));
    users.secrets.put(
        "taken",
        new Declaration.User("taken", SimulatedUsers.FOREIGN, List.of(), "0", Optional.empty()));
    declare(APP);
    next();
  }

  private void next() {
    long pause = random.between(500, 15_000);
    if (cluster.timeline().now() + pause < end) {
      cluster.after(
          pause,
          () -> {
            edit(random.oneOf(List.of(Edit.values())));
            next();
          });
    } else {
      users.secrets.put(APP, history.getLast());
    }
  }

  private void edit(Edit edit) {
    cluster.traceOrder("users: " + edit.name().toLowerCase(Locale.ROOT).replace('_', ' '));
    String name = history.getLast().principal().name();
    switch (edit) {
      case NEW_PASSWORD -> declare(name);
      case OTHER_USER -> declare(name.equals(APP) ? APP + "-alt" : APP);
      case WRITE_BACK -> declare(random.oneOf(history));
      case DELETE_SECRET -> users.secrets.remove(APP);
      // A request stays for good, as it does in a manifest.
      case ORDER_DROP ->
          withAny((_, it) ->
              users.annotations.merge(
                  it.principal().kind().droppedBy(), it.order(), (all, one) -> all + "," + one));
      case CHANGE_BY_HAND ->
          withAny((primary, it) ->
              users.write(
                  primary,
                  it.principal(),
                  Optional.of(new SimulatedUsers.Account(it, Optional.empty()))));
      case DROP_BY_HAND ->
          withAny((primary, it) -> {
            if (it.secret().isPresent()) {
              users.write(primary, it.principal(), Optional.empty());
            }
          });
    }
  }

  private void withAny(BiConsumer<SimulatedMongod, UsersView.Stored> edit) {
    cluster
        .primary()
        .filter(it -> !it.frozen())
        .ifPresent(
            it -> edit.accept(it, random.oneOf(users.accounts(it.volume().oplog())).stored()));
  }

  private void declare(String name) {
    declare(
        new Declaration.User(
            APP,
            Principal.user(name, "shop"),
            List.of(ROLE),
            String.valueOf(history.size()),
            Optional.empty()));
  }

  private void declare(Declaration declaration) {
    history.add(declaration);
    users.secrets.put(APP, declaration);
  }
}
