package io.setkeeper.manifests.template;

import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The mongod of a pod: what its command line and its config file say. A mongos takes the same
 * options for network, authentication and TLS, so this type describes it too: see {@link
 * PodTemplate#router}.
 *
 * @param options those of the command line first, because they win over the config file
 * @param gaps what the manifests do not show, in words; empty if they show everything
 */
public record MongodSpec(
    Container container, MongodCommand command, List<MongodOption> options, List<String> gaps) {
  /** The variable that adapts MongoDB's allocator to the kernel. Backups and routers inherit it. */
  public static final String TUNABLES = "GLIBC_TUNABLES";

  private static final int SHARD_PORT = 27018;
  private static final int CONFIG_SERVER_PORT = 27019;
  private static final String DATA = "/data/db";

  /** The variable by which Bitnami's image forms a set by itself. */
  public static final String BITNAMI = "MONGODB_REPLICA_SET_MODE";

  /** Copies the lists. */
  public MongodSpec {
    options = List.copyOf(options);
    gaps = List.copyOf(gaps);
  }

  /**
   * The mongod that a container runs; empty if it runs something else.
   *
   * @param pod the pod's spec
   */
  static Optional<MongodSpec> of(JsonNode pod, Container container, ConfigMaps configMaps) {
    return of(container, new MountedFiles(pod, container, configMaps));
  }

  /** The mongod that a container runs, given its files; empty if it runs something else. */
  public static Optional<MongodSpec> of(Container container, ContainerFiles files) {
    return MongodCommand.of(container, files).map(command -> of(container, command, files));
  }

  private static MongodSpec of(Container container, MongodCommand command, ContainerFiles files) {
    List<MongodOption> options = new ArrayList<>(MongodOptions.of(command.arguments()));
    List<String> gaps = new ArrayList<>(command.gaps());
    options.stream()
        .filter(option -> !option.flag().startsWith("-"))
        .forEach(option ->
            gaps.add("its argument %s is known only at run time".formatted(option.flag())));
    options.stream()
        .filter(option -> option.flag().equals("--config"))
        .map(MongodOption::value)
        .toList()
        .forEach(path ->
            files
                .find(path)
                .ifPresentOrElse(
                    file ->
                        ConfigFile.options(file)
                            .ifPresentOrElse(
                                options::addAll,
                                () -> gaps.add("its config file %s can't be read".formatted(path))),
                    () ->
                        gaps.add("its config file %s is not in these manifests".formatted(path))));
    return new MongodSpec(container, command, options, gaps);
  }

  /** The mongos that a container runs, given its files; empty if it runs something else. */
  public static Optional<MongodSpec> routerOf(Container container, ContainerFiles files) {
    return MongodCommand.ofRouter(container, files).map(command -> of(container, command, files));
  }

  /** The first option of one of these names. */
  public Optional<MongodOption> option(String... flags) {
    List<String> wanted = List.of(flags);
    return options.stream().filter(option -> wanted.contains(option.flag())).findFirst();
  }

  /** The value of the first option of one of these names; empty if it has none. */
  public Optional<String> value(String... flags) {
    return option(flags).map(MongodOption::value).filter(value -> !value.isEmpty());
  }

  /** Whether the option is there. */
  public boolean has(String... flags) {
    return option(flags).isPresent();
  }

  /** The name of the replica set, if it is written in the manifests. */
  public Optional<String> setName() {
    return option("--replSet")
        .filter(MongodOption::known)
        .map(option -> option.value().replaceFirst("/.*$", ""))
        .filter(name -> !name.isEmpty());
  }

  /** Whether it is, or may be, a member of a replica set. */
  public boolean mayBeMember() {
    return has("--replSet") || !gaps.isEmpty() || container.hasVariable(BITNAMI);
  }

  /** Whether the manifests show all options of this server. Otherwise its image may add any. */
  public boolean showsAllOptions() {
    return has("--replSet", "--configdb") && gaps.isEmpty();
  }

  /** The port that it listens on. */
  public int port() {
    return value("--port")
        .filter(port -> port.matches("[1-9][0-9]{0,4}"))
        .map(Integer::parseInt)
        .orElseGet(() ->
            has("--shardsvr")
                ? SHARD_PORT
                : has("--configsvr") ? CONFIG_SERVER_PORT : HostPort.DEFAULT_PORT);
  }

  /** The cache size in GB that the options set, if it is not smaller than a memory limit. */
  public Optional<String> cacheAbove(String limit) {
    double gigabytes =
        Quantity.parse(limit).map(it -> it.bytes() / (double) (1L << 30)).orElse(Double.MAX_VALUE);
    return value("--wiredTigerCacheSizeGB")
        .filter(it -> it.matches("\\d+(\\.\\d+)?") && Double.parseDouble(it) >= gigabytes);
  }

  /** How it uses TLS. */
  public TlsMode tlsMode() {
    return has("--tlsOnNormalPorts", "--sslOnNormalPorts")
        ? TlsMode.REQUIRE
        : value("--tlsMode", "--sslMode").flatMap(TlsMode::parse).orElse(TlsMode.DISABLED);
  }

  /** Whether it refuses connections without TLS. */
  public boolean demandsTls() {
    return tlsMode() == TlsMode.REQUIRE;
  }

  /** Whether it requires authentication, or is in the transition to that. A key file implies it. */
  public boolean requiresAuth() {
    return has("--auth", "--keyFile")
        || value("--clusterAuthMode").filter(mode -> !mode.equals("none")).isPresent();
  }

  /** Whether it asks for authentication. */
  public AuthMode authMode() {
    if (!requiresAuth()) {
      return AuthMode.OFF;
    }
    return has("--transitionToAuth") ? AuthMode.TRANSITION : AuthMode.REQUIRED;
  }

  /** Whether the entry point of the official image starts it, and prepares its data. */
  public boolean usesEntryPoint() {
    return KnownImages.isMongod(container.image())
        && (!container.hasCommand()
            || container.arguments().getFirst().text().endsWith("docker-entrypoint.sh"));
  }

  /** The directory of its data. */
  public String dataDirectory() {
    return value("--dbpath").orElse(DATA);
  }

  /**
   * Whether other pods can reach it. Without an address, mongod listens on loopback only, from 3.6
   * on. The entry point of the official image adds {@code --bind_ip_all}, but a command replaces
   * the entry point.
   */
  public boolean listensForOthers() {
    boolean always = version().filter(v -> !v.isSince(3, 6)).isPresent();
    if (always || has("--bind_ip_all") || !gaps.isEmpty()) {
      return true;
    }
    return value("--bind_ip")
        .map(addresses ->
            List.of(addresses.split(",", 0)).stream()
                .map(String::strip)
                .anyMatch(a -> !a.equals("localhost") && !a.matches("127\\..*|::1|/.*")))
        .orElseGet(() -> usesEntryPoint());
  }

  /** The release of MongoDB in its image, if the image's name shows it. */
  public Optional<MongoVersion> version() {
    return ImageVersion.of(container.image());
  }

  /**
   * The file at a path of its container, if a volume is mounted there: the mount and the volume.
   */
  public Optional<Mount> mount(JsonNode pod, String path) {
    return PodTemplate.ofSpec(pod).mount(container, path);
  }

  /**
   * Whether a file may be there when the container starts. In an emptyDir it is only there if an
   * init container can have copied it from a Secret.
   */
  public boolean mayFind(JsonNode pod, String path) {
    PodTemplate template = PodTemplate.ofSpec(pod);
    boolean mayBeCopied =
        template.initContainers().stream()
            .filter(it -> !it.isSeed())
            .flatMap(Container::volumeNames)
            .flatMap(name -> template.volume(name).stream())
            .anyMatch(it -> !it.findValues("secret").isEmpty());
    return mount(pod, path)
        .filter(it -> mayBeCopied || !Json.has(it.volume(), "emptyDir"))
        .isPresent();
  }

  /**
   * A mounted volume.
   *
   * @param mount its entry in the container's volumeMounts
   * @param volume its entry in the pod's volumes; a missing node for a PVC of the StatefulSet
   */
  public record Mount(JsonNode mount, JsonNode volume) {
    /** The path in the volume of a path in the container. */
    public String inVolume(String path) {
      String below = path.substring(Json.text(mount, "mountPath").replaceFirst("/+$", "").length());
      return (Json.text(mount, "subPath") + below).replaceAll("^/+|/(?=/)", "");
    }
  }
}
