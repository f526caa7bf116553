package io.setkeeper.keeper.hook;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ShardState;
import io.setkeeper.kubernetes.ClusterObjects;
import io.setkeeper.kubernetes.StatefulSetAndPods;
import io.setkeeper.manifests.template.ConfigMaps;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What {@code helm test} asks of a sharded cluster: each part passes the {@link MemberCheck}, and
 * each shard has joined. A set that is out of the cluster for good does not count.
 *
 * @param domain the domain of the namespace's Services
 */
record PartCheck(ClusterObjects cluster, String domain, Predicate<String> answers) {
  /** A sentence for each fault; empty if the cluster works. */
  List<String> faults() {
    List<String> faults = new ArrayList<>();
    Set<ClusterRole> missing = EnumSet.allOf(ClusterRole.class);
    for (StatefulSetAndPods part : cluster.parts()) {
      ShardState state = cluster.state(part.statefulSet());
      if (state != ShardState.REMOVED && state != ShardState.OUTSIDE) {
        ClusterRole role =
            part.statefulSet().template(ConfigMaps.NONE).role().orElse(ClusterRole.SHARD);
        missing.remove(role);
        faults(part, role, state).forEach(it -> faults.add(part.statefulSet().name() + ": " + it));
      }
    }
    missing.forEach(it ->
        faults.add(
            "No StatefulSet has the role %s.".formatted(it.name().toLowerCase(Locale.ROOT))));
    return faults;
  }

  private List<String> faults(StatefulSetAndPods part, ClusterRole role, ShardState state) {
    MemberCheck members =
        new MemberCheck(part, part.statefulSet().service() + "." + domain, answers);
    List<String> faults = role == ClusterRole.ROUTER ? members.podFaults() : members.faults();
    boolean hasJoined = state == ShardState.ACTIVE || state == ShardState.DRAINING;
    return faults.isEmpty() && role == ClusterRole.SHARD && !hasJoined
        ? List.of("The coordinator has not added the shard.")
        : faults;
  }
}
