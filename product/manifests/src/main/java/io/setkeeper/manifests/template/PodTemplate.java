package io.setkeeper.manifests.template;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.version.ImagePublisher;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the pods of a template run. This is the only reader of a mongod's command line: sidecar,
 * sandbox, commands, checks and {@code modernize} use it.
 *
 * @param spec the pod's spec
 */
public record PodTemplate(JsonNode spec, ConfigMaps configMaps) {
  /** The template of a StatefulSet, without its config files. */
  public static PodTemplate of(JsonNode statefulSet) {
    return ofSpec(statefulSet.at(PodPaths.POD));
  }

  /** A pod's spec, without its config files. */
  public static PodTemplate ofSpec(JsonNode spec) {
    return new PodTemplate(spec, ConfigMaps.NONE);
  }

  /** The name of the pods' ServiceAccount. */
  public String serviceAccount() {
    return Fields.optional(spec, "serviceAccountName").orElse("default");
  }

  /** The entries of {@code volumes}. */
  public List<ObjectNode> volumes() {
    return Fields.objects(spec, "volumes");
  }

  /** The volume of this name; empty for one from {@code volumeClaimTemplates}. */
  public Optional<ObjectNode> volume(String name) {
    return volumes().stream().filter(it -> Json.text(it, "name").equals(name)).findFirst();
  }

  /** The mount that holds a path of a container. */
  public Optional<MongodSpec.Mount> mount(Container container, String path) {
    MountedFiles files = new MountedFiles(spec, container, configMaps);
    return files
        .mount(path)
        .map(it -> new MongodSpec.Mount(it, files.volume(Json.text(it, "name"))));
  }

  /** The Secret entry behind the file that one of these options of the server names. */
  public Optional<SecretEntry> serverFile(String... flags) {
    return server()
        .flatMap(
            it -> it.value(flags).flatMap(path -> SecretEntry.ofFile(spec, it.container(), path)));
  }

  /** The place of a syntax error in the server's config file, such as {@code line 3 of /a.conf}. */
  public Optional<String> configSyntaxError(MongodSpec server) {
    return configFile(server)
        .flatMap(ConfigFile::syntaxError)
        .map(line -> "line %d of %s".formatted(line, server.value("--config").orElseThrow()));
  }

  /** The entries of that file; empty if they are not known for certain. */
  public Optional<List<ConfigFile.Entry>> configEntries(MongodSpec server) {
    return configFile(server).flatMap(ConfigFile::entries);
  }

  /**
   * An init container that copies the file may also fill in placeholders, so that does not count.
   */
  private Optional<ContainerFiles.TextFile> configFile(MongodSpec server) {
    return server
        .value("--config")
        .filter(
            path -> server.mount(spec, path).filter(it -> it.volume().has("emptyDir")).isEmpty())
        .flatMap(new MountedFiles(spec, server.container(), configMaps)::find);
  }

  /** The container that makes backups. */
  public Optional<Container> backup() {
    return containers().stream().filter(Container::isBackup).findFirst();
  }

  /** The init container that seeds an empty member. */
  public Optional<Container> seed() {
    return initContainers().stream().filter(Container::isSeed).findFirst();
  }

  /** The containers that connect to the mongods: the sidecar and the backup process. */
  public List<Container> clients() {
    List<Container> sidecars = sidecars();
    return allContainers().stream()
        .filter(it -> sidecars.indexOf(it) == 0 || it.isKnownSidecar() || it.isBackup())
        .toList();
  }

  /** The containers that run together. */
  public List<Container> containers() {
    return Container.all(spec, "containers");
  }

  /** The containers that run before them, or beside them as native sidecars. */
  public List<Container> initContainers() {
    return Container.all(spec, PodPaths.INIT_CONTAINERS);
  }

  /** All containers, those that run together first. */
  public List<Container> allContainers() {
    return Stream.concat(containers().stream(), initContainers().stream()).toList();
  }

  /**
   * The mongod of a replica set's member. Without a sidecar in the pod, it counts only if the
   * manifests show that it is one.
   */
  public Optional<MongodSpec> member() {
    boolean managed = allContainers().stream().anyMatch(Container::isSidecar);
    return mongods()
        .filter(
            mongod -> mongod.has("--replSet") || mongod.container().hasVariable(MongodSpec.BITNAMI))
        .findFirst()
        .or(() -> mongods().filter(mongod -> managed && mongod.mayBeMember()).findFirst())
        .or(() -> managed ? mongod() : Optional.empty());
  }

  /** The first mongod, whether it is a member of a replica set or not. */
  public Optional<MongodSpec> mongod() {
    return mongods().findFirst();
  }

  /** The first mongos. */
  public Optional<MongodSpec> router() {
    return containers().stream()
        .filter(container -> !container.isSidecar() && !container.isBackup())
        .flatMap(container ->
            MongodSpec.routerOf(container, new MountedFiles(spec, container, configMaps)).stream())
        .findFirst();
  }

  /** The process that clients reach: the member, or else the router. */
  public Optional<MongodSpec> server() {
    return member().or(this::router);
  }

  /** Who builds the image of mongod or mongos. */
  public ImagePublisher publisher() {
    return ImagePublisher.of(
        server()
            .map(it -> it.container().image())
            .filter(it -> !it.isEmpty())
            .orElse(KnownImages.OFFICIAL));
  }

  /**
   * The server's container, and then the others that have or need its image. Only the same mongod
   * can open the files of a backup.
   */
  public List<Container> withServerImage() {
    return server().map(MongodSpec::container).stream()
        .flatMap(server ->
            Stream.concat(
                Stream.of(server),
                allContainers().stream()
                    .filter(it ->
                        it.image().equals(server.image()) || (it.isBackup() && it.hasCommand()))))
        .distinct()
        .toList();
  }

  /** What the pods are in a sharded cluster; empty for a plain replica set, and for other pods. */
  public Optional<ClusterRole> role() {
    Optional<MongodSpec> member = member();
    if (member.isEmpty()) {
      return router().map(_ -> ClusterRole.ROUTER);
    }
    return member
        .flatMap(it -> it.option("--configsvr", "--shardsvr"))
        .map(it -> it.flag().equals("--configsvr") ? ClusterRole.CONFIG : ClusterRole.SHARD);
  }

  private Stream<MongodSpec> mongods() {
    return containers().stream()
        .filter(container -> !container.isSidecar() && !container.isBackup())
        .flatMap(container -> MongodSpec.of(spec, container, configMaps).stream());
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
