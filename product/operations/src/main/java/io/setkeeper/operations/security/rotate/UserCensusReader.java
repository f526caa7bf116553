package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.plan.UserCensus;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.engine.cluster.ClusterClient;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.ClientConnection;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.status.StatusReader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The reader of every member's users, and of the connections to members and routers. Used once. */
final class UserCensusReader {
  private final Map<String, Set<String>> users = new HashMap<>();
  private final Map<String, Set<String>> clients = new HashMap<>();
  private final Map<String, Set<String>> logins = new HashMap<>();
  private final Set<String> silent = new LinkedHashSet<>();

  /** A member that is no pod of the StatefulSet can't be asked, and counts as silent. */
  void askMembers(StatusReader reader, Snapshot snapshot, Mongod.InSet primary) {
    for (Member member :
        primary.config().members().stream().filter(it -> !it.arbiterOnly()).toList()) {
      String name = snapshot.pod(member.host()).map(Pod::name).orElse(member.host().toString());
      Optional<Pod> pod =
          snapshot
              .pod(member.host())
              .filter(it -> !(snapshot.mongod(it.name()) instanceof Mongod.Unknown));
      add(
          name,
          pod.flatMap(it -> reader.send(it, UserCensusReader::connections)),
          pod.flatMap(it -> reader.send(it, UserCensusReader::recent)));
      pod.filter(_ -> !member.hidden() && member.delaySecs() == 0)
          .flatMap(it -> reader.send(it, (mongods, at) -> mongods.logins(at).roles()))
          .ifPresent(roles -> users.put(name, roles.keySet()));
    }
  }

  /** A router has the users of the config servers, so only its clients count. */
  void askRouter(ClusterClient cluster, JsonNode pod) {
    add(
        Json.name(pod),
        cluster.toRouter(pod, UserCensusReader::connections),
        cluster.toRouter(pod, UserCensusReader::recent));
  }

  /**
   * The answers so far.
   *
   * @param hasOtherRouters whether clients may log in at a router that was not asked
   */
  UserCensus census(boolean hasOtherRouters) {
    return new UserCensus(users, clients, logins, List.copyOf(silent), hasOtherRouters);
  }

  private void add(
      String name,
      Optional<List<ClientConnection>> open,
      Optional<Map<String, Set<String>>> recent) {
    if (open.isEmpty() || recent.isEmpty()) {
      silent.add(name);
    }
    for (ClientConnection it : open.orElse(List.of())) {
      it.user()
          .ifPresent(user -> clients.computeIfAbsent(user, _ -> new HashSet<>()).add(it.client()));
    }
    recent
        .orElse(Map.of())
        .forEach((user, hosts) -> logins.computeIfAbsent(user, _ -> new HashSet<>()).addAll(hosts));
  }

  private static Optional<List<ClientConnection>> connections(Mongods mongods, HostPort at) {
    return mongods.logins(at).connections();
  }

  private static Optional<Map<String, Set<String>>> recent(Mongods mongods, HostPort at) {
    return mongods.logins(at).recent(UserCensus.RECENT);
  }
}
