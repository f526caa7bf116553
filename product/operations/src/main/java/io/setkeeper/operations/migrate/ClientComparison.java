package io.setkeeper.operations.migrate;

import io.setkeeper.mongodb.ConnectedClient;
import java.util.List;
import java.util.function.Predicate;

/**
 * The search for clients that would not follow the primary to another member. Pure.
 *
 * <p>A driver that knows the replica set monitors every visible member. So a client that is missing
 * on one of them has a direct connection, took its server for a standalone, or has no route there.
 */
final class ClientComparison {
  private ClientComparison() {}

  /**
   * The clients of one member that another one lacks. Behind NAT, the two see different addresses
   * for one client. So addresses count only if the second member has fewer clients of that name.
   */
  static List<ConnectedClient> missing(List<ConnectedClient> from, List<ConnectedClient> to) {
    return from.stream()
        .filter(
            client -> {
              Predicate<ConnectedClient> named = it -> it.name().equals(client.name());
              Predicate<ConnectedClient> same = named.and(it -> it.host().equals(client.host()));
              return count(from, named) > count(to, named) && count(from, same) > count(to, same);
            })
        .toList();
  }

  private static int count(List<ConnectedClient> clients, Predicate<ConnectedClient> which) {
    return clients.stream().filter(which).mapToInt(it -> Math.max(1, it.monitors())).sum();
  }
}
