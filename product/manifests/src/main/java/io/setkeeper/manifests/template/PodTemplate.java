package io.setkeeper.manifests.template;

import io.setkeeper.core.sharding.ClusterRole;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What the pods of a template run. This is the only reader of a mongod's command line: sidecar,
 * sandbox, verbs, checks and {@code modernize} use it.
 *
 * @param spec the pod's spec
 */
public record PodTemplate(JsonNode spec, ConfigMaps configMaps) {
  /** The containers that run together. */
  public List<Container> containers() {
    return Container.all(spec, "containers");
  }

  /** The containers that run before them, or beside them as native sidecars. */
  public List<Container> initContainers() {
    return Container.all(spec, "initContainers");
  }

  /** All containers, those that run together first. */
  public List<Container> allContainers() {
    return Stream.concat(containers().stream(), initContainers().stream()).toList();
  }

  /**
   * The mongod of a replica set's member. Without a sidecar in the pod, it counts only if the
   * manifests show that it is one.
   */
  public Optional<Mongod> member() {
    boolean managed = allContainers().stream().anyMatch(Container::isSidecar);
    return mongods()
        .filter(mongod -> mongod.has("--replSet") || mongod.container().hasVariable(Mongod.BITNAMI))
        .findFirst()
        .or(() -> mongods().filter(mongod -> managed && mongod.mayBeMember()).findFirst())
        .or(() -> managed ? mongod() : Optional.empty());
  }

  /** The first mongod, whether it is a member of a replica set or not. */
  public Optional<Mongod> mongod() {
    return mongods().findFirst();
  }

  /** The first mongos. */
  public Optional<Mongod> router() {
    return containers().stream()
        .filter(container -> !container.isSidecar() && !container.isBackup())
        .flatMap(
            container ->
                Mongod.routerOf(container, new MountedFiles(spec, container, configMaps)).stream())
        .findFirst();
  }

  /** The process that clients reach: the member, or else the router. */
  public Optional<Mongod> server() {
    return member().or(this::router);
  }

  /**
   * The server's container, and then the others that have or need its image. Only the same mongod
   * can open the files of a backup.
   */
  public List<Container> withServerImage() {
    return server().map(Mongod::container).stream()
        .flatMap(
            server ->
                Stream.concat(
                    Stream.of(server),
                    allContainers().stream()
                        .filter(
                            it ->
                                it.image().equals(server.image())
                                    || (it.isBackup() && it.hasCommand()))))
        .distinct()
        .toList();
  }

  /** What the pods are in a sharded cluster; empty for a plain replica set, and for other pods. */
  public Optional<ClusterRole> role() {
    Optional<Mongod> member = member();
    if (member.isEmpty()) {
      return router().map(_ -> ClusterRole.ROUTER);
    }
    return member
        .flatMap(it -> it.option("--configsvr", "--shardsvr"))
        .map(it -> it.flag().equals("--configsvr") ? ClusterRole.CONFIG : ClusterRole.SHARD);
  }

  private Stream<Mongod> mongods() {
    return containers().stream()
        .filter(container -> !container.isSidecar() && !container.isBackup())
        .flatMap(container -> Mongod.of(spec, container, configMaps).stream());
  }

  /**
   * The containers that manage the replica set, the known ones first. In correct manifests there is
   * one.
   */
  public List<Container> sidecars() {
    return allContainers().stream()
        .filter(Container::isSidecar)
        .sorted(Comparator.comparing(container -> !container.isKnownSidecar()))
        .toList();
  }

  /**
   * The containers that are certainly sidecars. Two of them would undo each other's changes.
   * Another container may only have a variable of the same name, such as a log shipper.
   */
  public List<Container> knownSidecars() {
    return sidecars().stream().filter(Container::isKnownSidecar).toList();
  }
}
