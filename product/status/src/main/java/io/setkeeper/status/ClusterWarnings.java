package io.setkeeper.status;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.problem.ProblemText;
import io.setkeeper.status.risk.MissingSafeguard;
import io.setkeeper.status.risk.MissingSafeguards;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** What could go wrong in a cluster. None of it counts for its health. Pure. */
public record ClusterWarnings(ClusterStatus status) {
  /** The protections that it lacks. A lack of only some parts names them. */
  public List<MissingSafeguard> open() {
    Map<MissingSafeguard, List<String>> parts = new LinkedHashMap<>();
    BiConsumer<MissingSafeguard, String> add =
        (lack, name) -> parts.computeIfAbsent(lack, _ -> new ArrayList<>()).add(name);
    status.needed().forEach(set -> set.status().open().forEach(it -> add.accept(it, set.name())));
    status
        .cluster()
        .parts(ClusterRole.ROUTER)
        .forEach(part -> ofRouters(part).forEach(it -> add.accept(it, part.name())));
    return parts.entrySet().stream().map(it -> naming(it.getKey(), it.getValue())).toList();
  }

  private Stream<MissingSafeguard> ofRouters(ShardedCluster.Part routers) {
    PodTemplate template = PodTemplate.of(routers.statefulSet());
    return new MissingSafeguards(
            List.of(template),
            status.cluster() + status.routing().options(),
            MissingSafeguards.Installation.MANIFESTS)
        .find(Optional::empty).stream()
            .filter(
                it ->
                    it.what() != MissingSafeguard.Protection.BACKUP
                        && it.state() != MissingSafeguard.State.UNKNOWN);
  }

  private MissingSafeguard naming(MissingSafeguard lack, List<String> parts) {
    boolean isEverywhere = status.needed().allMatch(it -> parts.contains(it.name()));
    return isEverywhere
        ? lack
        : new MissingSafeguard(
            lack.what(),
            lack.state(),
            lack.text() + " in " + String.join(" and ", parts),
            lack.remedy());
  }

  /** Its single points of failure, and a balancer that is off, each with its remedy. */
  public List<ProblemText> risks() {
    Routing routing = status.routing();
    List<ProblemText> all = new ArrayList<>();
    List<String> exposed =
        status
            .needed()
            .filter(it -> !it.status().risks().known().isEmpty())
            .map(ClusterSet::name)
            .toList();
    if (!exposed.isEmpty()) {
      all.add(
          new ProblemText(
              "the loss of one node or zone would stop the writes of " + String.join(", ", exposed),
              List.of(),
              "Find the node or zone: " + routing.command("status", exposed.getFirst())));
    }
    // Beside sets of one member, one router is no news.
    if (routing.wantedRouters() == 1 && status.needed().allMatch(it -> it.set().replicas() > 1)) {
      all.add(
          new ProblemText(
              "there is only one router, so clients fail while it restarts",
              List.of(),
              "Add one: "
                  + routing.command(
                      "scale --replicas=2", status.cluster().routers().getFirst().name())));
    }
    if (routing.hold().isEmpty()
        && status
            .snapshot()
            .known()
            .filter(it -> !it.balancer().on() && it.shards().size() > 1)
            .isPresent()) {
      all.add(
          new ProblemText(
              "the balancer is off, so the shards fill unevenly",
              List.of(),
              "Unless this is intended, run sh.startBalancer() on a router"));
    }
    return all;
  }
}
