package io.setkeeper.status;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.version.PatchVersion;
import io.setkeeper.manifests.version.VersionAssessment.Servers;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.problem.StatusCode;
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
  public List<Diagnostic> open() {
    Map<Diagnostic, List<String>> parts = new LinkedHashMap<>();
    BiConsumer<Diagnostic, String> add =
        (lack, name) -> parts.computeIfAbsent(lack, _ -> new ArrayList<>()).add(name);
    status.needed().forEach(set -> set.status().open().forEach(it -> add.accept(it, set.name())));
    status
        .cluster()
        .parts(ClusterRole.ROUTER)
        .forEach(part -> ofRouters(part).forEach(it -> add.accept(it, part.name())));
    return parts.entrySet().stream().map(it -> naming(it.getKey(), it.getValue())).toList();
  }

  private Stream<Diagnostic> ofRouters(ShardedCluster.Part routers) {
    PodTemplate template = PodTemplate.of(routers.statefulSet());
    List<Diagnostic> all =
        new MissingSafeguards(
                List.of(template),
                status.cluster() + status.routing().options(),
                MissingSafeguards.Installation.MANIFESTS)
            .find(Optional::empty);
    return MissingSafeguards.known(all).filter(it -> !it.is(StatusCode.BACKUP_DISABLED));
  }

  private Diagnostic naming(Diagnostic lack, List<String> parts) {
    boolean isEverywhere = status.needed().allMatch(it -> parts.contains(it.name()));
    return isEverywhere
        ? lack
        : lack.withCause(lack.cause() + " in " + String.join(" and ", parts));
  }

  /** The warning about an unsafe or unsupported version of its mongods or routers. */
  public Optional<Diagnostic> version() {
    return version(status.routing(), status.needed().map(ClusterSet::status).toList());
  }

  /** The same for the status of its sets. */
  public static Optional<Diagnostic> version(Routing routing, List<SetStatus> sets) {
    List<Servers> routers =
        routing.cluster().parts(ClusterRole.ROUTER).stream()
            .flatMap(part -> versions(routing, part).map(it -> Servers.of(it, part.statefulSet())))
            .toList();
    return sets.stream()
        .flatMap(it -> it.versionRisk().stream())
        .reduce((one, other) -> one.and(other.assessment().servers()))
        .flatMap(it -> it.and(routers).warning());
  }

  /** A router has no sidecar that reports for it. Unless it is queried, its image's tag counts. */
  private static Stream<PatchVersion> versions(Routing routing, ShardedCluster.Part routers) {
    Optional<PatchVersion> inTag =
        PodTemplate.of(routers.statefulSet())
            .router()
            .flatMap(it -> ImageVersion.withPatch(it.container().image()));
    return routing.routers().stream()
        .filter(it -> routers.set().owns(it.pod().name()))
        .flatMap(
            it -> (it.isQueried() ? it.version().flatMap(PatchVersion::parse) : inTag).stream());
  }

  private String remedy(String exposed) {
    return status
        .needed()
        .flatMap(it -> it.status().risks().spreading().stream())
        .findFirst()
        .orElseGet(() -> "Find the node or zone: " + status.routing().command("status", exposed));
  }

  /** Its single points of failure, and a balancer that is off, each with its remedy. */
  public List<Diagnostic> risks() {
    Routing routing = status.routing();
    List<Diagnostic> all = new ArrayList<>();
    List<String> exposed =
        status
            .needed()
            .filter(it -> !it.status().risks().known().isEmpty())
            .map(ClusterSet::name)
            .toList();
    if (!exposed.isEmpty()) {
      all.add(
          StatusCode.SINGLE_POINT_OF_FAILURE.warning(
              "the loss of one node or zone would stop the writes of " + String.join(", ", exposed),
              remedy(exposed.getFirst())));
    }
    // Beside sets of one member, one router is no news.
    if (routing.wantedRouters() == 1 && status.needed().allMatch(it -> it.set().replicas() > 1)) {
      all.add(
          StatusCode.SINGLE_ROUTER.warning(
              "there is only one router, so clients fail while it restarts",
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
          StatusCode.BALANCER_OFF.warning(
              "the balancer is off, so the shards fill unevenly",
              "Unless this is intended, run sh.startBalancer() on a router"));
    }
    return all;
  }
}
