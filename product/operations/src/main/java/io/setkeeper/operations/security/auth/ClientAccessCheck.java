package io.setkeeper.operations.security.auth;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.mongodb.ClientConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clients of a set, before it requires authentication. Pure.
 *
 * @param connections those to all members
 * @param roles the roles of each user
 */
record ClientAccessCheck(List<ClientConnection> connections, Map<String, List<String>> roles) {
  ClientAccessCheck {
    connections = connections.stream().filter(it -> !it.isSetkeepers()).toList();
  }

  /** Those that would lose their access. */
  List<StepReason> obstacles() {
    List<StepReason> found = new ArrayList<>();
    List<String> anonymous = anonymous();
    if (!anonymous.isEmpty()) {
      found.add(AuthReason.ANONYMOUS_CLIENTS.with(anonymous));
    }
    users()
        .filter(user -> List.<String>of().equals(roles.get(user)))
        .forEach(user -> found.add(AuthReason.USER_WITHOUT_ROLES.with(user)));
    return found;
  }

  /** What their users may do from now on; empty if none is logged in. */
  Optional<StepReason> permissions() {
    List<StepReason> users =
        users()
            .filter(roles::containsKey)
            .map(user -> AuthReason.USER.with(user, roles.getOrDefault(user, List.of())))
            .toList();
    return users.isEmpty() ? Optional.empty() : Optional.of(AuthReason.CONNECTED_USERS.with(users));
  }

  private Stream<String> users() {
    return connections.stream().flatMap(it -> it.user().stream()).distinct().sorted();
  }

  private List<String> anonymous() {
    return connections.stream()
        .collect(Collectors.groupingBy(ClientConnection::client))
        .entrySet()
        .stream()
        .filter(client -> isAnonymous(client.getValue()))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /**
   * A driver's monitors never authenticate, so one authentication counts for all connections of a
   * client. Another client with the same address and name shows only while it runs a command.
   */
  private static boolean isAnonymous(List<ClientConnection> own) {
    return own.stream().allMatch(it -> it.user().isEmpty())
        || own.stream().anyMatch(it -> it.user().isEmpty() && it.inSession());
  }
}
