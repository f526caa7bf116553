package io.setkeeper.operations.rotate;

import io.setkeeper.core.plan.UserCensus;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.status.StatusReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The reader of every member's users and connections. */
final class UserCensusReader {

  private UserCensusReader() {}

  /** A member that is no pod of the StatefulSet can't be asked, and counts as silent. */
  static UserCensus read(StatusReader reader, Snapshot snapshot, Mongod.InSet primary) {
    Map<String, Set<String>> users = new HashMap<>();
    Map<String, Set<String>> clients = new HashMap<>();
    Map<String, Set<String>> logins = new HashMap<>();
    List<String> silent = new ArrayList<>();
    for (Member member :
        primary.config().members().stream().filter(it -> !it.arbiterOnly()).toList()) {
      String name = snapshot.pod(member.host()).map(Pod::name).orElse(member.host().toString());
      Optional<Pod> pod =
          snapshot
              .pod(member.host())
              .filter(it -> !(snapshot.mongod(it.name()) instanceof Mongod.Unknown));
      pod.flatMap(it -> reader.send(it, (mongods, at) -> mongods.logins(at).connections()))
          .ifPresentOrElse(
              all ->
                  all.forEach(
                      it ->
                          it.user()
                              .ifPresent(
                                  user ->
                                      clients
                                          .computeIfAbsent(user, _ -> new HashSet<>())
                                          .add(it.client()))),
              () -> silent.add(name));
      pod.flatMap(
              it -> reader.send(it, (mongods, at) -> mongods.logins(at).recent(UserCensus.RECENT)))
          .ifPresentOrElse(
              all ->
                  all.forEach(
                      (user, hosts) ->
                          logins.computeIfAbsent(user, _ -> new HashSet<>()).addAll(hosts)),
              () -> silent.add(name));
      pod.filter(_ -> !member.hidden() && member.delaySecs() == 0)
          .flatMap(it -> reader.send(it, (mongods, at) -> mongods.logins(at).roles()))
          .ifPresent(roles -> users.put(name, roles.keySet()));
    }
    return new UserCensus(
        users,
        clients,
        logins,
        silent.stream().distinct().toList(),
        primary.compatibility().filter(Compatibility::sharded).isPresent());
  }
}
