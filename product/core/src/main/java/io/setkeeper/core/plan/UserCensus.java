package io.setkeeper.core.plan;

import io.setkeeper.core.users.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The users that the members have, and who is logged in. Users are written as {@code
 * NAME@DATABASE}.
 *
 * @param users the users of each member that serves clients, by its name
 * @param clients the clients on any member, by the user as whom they have logged in
 * @param authentications the same for authentications within {@link #RECENT}, whose connections may
 *     be closed
 * @param silent the members with data that have not answered
 * @param sharded whether clients log in at a mongos that was not asked
 */
public record UserCensus(
    Map<String, Set<String>> users,
    Map<String, Set<String>> clients,
    Map<String, Set<String>> authentications,
    List<String> silent,
    boolean sharded) {
  /** For how long an authentication shows that its user is in use. */
  public static final Duration RECENT = Duration.ofSeconds(15);

  List<String> authenticationsOf(Principal user) {
    return authentications.getOrDefault(user.toString(), Set.of()).stream().sorted().toList();
  }

  List<String> lacking(Principal user) {
    return users.entrySet().stream()
        .filter(it -> !it.getValue().contains(user.toString()))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  boolean has(Principal user) {
    return lacking(user).size() < users.size();
  }

  List<String> clientsOf(Principal user) {
    return clients.getOrDefault(user.toString(), Set.of()).stream().sorted().toList();
  }
}
