package io.setkeeper.sandbox.image;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.ContainerFiles;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.RemovedOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * The arguments of a container's mongod or mongos, adapted to a current release that shares the
 * machine with others. The entries of its config file become arguments, too.
 *
 * @param arguments the arguments, without the program
 * @param dataDirectory the directory for {@code --dbpath}; empty for a mongos
 * @param warnings messages about options that were left out
 */
public record MongodArguments(
    List<String> arguments, Optional<Path> dataDirectory, List<String> warnings) {
  private static final String ROUTER_QUIESCE = "mongosShutdownTimeoutMillisForSignaledShutdown";

  /** The options that the node sets itself, and those that it has no use for. */
  private static final Set<String> OURS =
      Set.of(
          "--bind_ip",
          "--bind_ip_all",
          "--config",
          "--dbpath",
          "--fork",
          "--ipv6",
          "--logappend",
          "--logpath",
          "--nounixsocket",
          "--pidfilepath",
          "--syslog",
          "--unixSocketPrefix",
          "net.bindIpAll",
          "processManagement.timeZoneInfo",
          "systemLog.destination");

  static MongodArguments of(ContainerRequest request, boolean standIn) {
    Container container = container(request);
    Optional<MongodSpec> router = MongodSpec.routerOf(container, path -> file(request, path));
    MongodSpec mongod = router.orElseGet(() -> read(request, container));
    List<String> kept = new ArrayList<>();
    List<String> refused = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (MongodOption option : mongod.options()) {
      // Options on the command line come first, and win over the same ones in the config file.
      boolean isOverridden =
          !seen.add(option.flag())
              && option.isFromConfigFile()
              && !option.flag().equals("--setParameter");
      if (OURS.contains(option.flag()) || isOverridden) {
        continue;
      }
      if (!option.known()) {
        throw cannotRun(request, "%s %s".formatted(option.flag(), option.value()));
      }
      if (RemovedOptions.isRefused(option, Optional.empty())) {
        refused.add(option.flag());
      } else if (!option.flag().startsWith("-")) {
        unknown.add(option.flag());
      } else {
        option.arguments().forEach(word -> kept.add(relocated(word, request)));
      }
    }
    Optional<Path> data =
        router.isPresent()
            ? Optional.empty()
            : Optional.of(dataDirectory(request, mongod.dataDirectory()));
    data.ifPresent(directory -> kept.addAll(List.of("--dbpath", directory.toString())));
    kept.addAll(List.of("--bind_ip", request.address()));
    if (!standIn) {
      // By default all servers would share /tmp/mongodb-27017.sock, and the path of a directory in
      // the sandbox may be too long for a socket.
      kept.add("--nounixsocket");
      kept.addAll(router.isPresent() ? quickShutdown(kept) : smallCache(kept));
    }
    return new MongodArguments(List.copyOf(kept), data, warnings(refused, unknown, mongod.gaps()));
  }

  boolean areOfRouter() {
    return dataDirectory.isEmpty();
  }

  private static Container container(ContainerRequest request) {
    ObjectNode container =
        Json.object().put("name", request.container()).put("image", request.image());
    request.command().forEach(Json.list(container, "command")::add);
    request.args().forEach(Json.list(container, "args")::add);
    request
        .environment()
        .forEach((name, value) ->
            Json.list(container, "env").addObject().put("name", name).put("value", value));
    return new Container("containers", 0, container);
  }

  private static MongodSpec read(ContainerRequest request, Container container) {
    MongodSpec mongod =
        MongodSpec.of(container, path -> file(request, path))
            .orElseThrow(() -> cannotRun(request, String.join(" ", words(request))));
    if (mongod.options().isEmpty() && !mongod.gaps().isEmpty()) {
      throw cannotRun(request, String.join(" ", words(request)));
    }
    return mongod;
  }

  private static List<String> words(ContainerRequest request) {
    List<String> words = new ArrayList<>(request.command());
    words.addAll(request.args());
    return words;
  }

  private static CannotRunException cannotRun(ContainerRequest request, String what) {
    return new CannotRunException(
        "container %s of image %s runs \"%s\", but the sandbox can run only mongod and mongos from this image: set the container's command to mongod and its arguments"
            .formatted(request.container(), request.image(), what));
  }

  private static Optional<ContainerFiles.TextFile> file(ContainerRequest request, String path) {
    return request
        .mounted(path)
        .filter(Files::isRegularFile)
        .flatMap(file -> {
          try {
            return Optional.of(new ContainerFiles.TextFile("", path, Files.readString(file)));
          } catch (IOException unreadable) {
            return Optional.empty();
          }
        });
  }

  /**
   * The default is half of the machine's memory, which suits a mongod that has the machine to
   * itself.
   */
  private static List<String> smallCache(List<String> arguments) {
    return arguments.stream().anyMatch(it -> it.startsWith("--wiredTigerCacheSizeGB"))
        ? List.of()
        : List.of("--wiredTigerCacheSizeGB", "0.25");
  }

  /** A mongos runs on for 15 s after SIGTERM. Drivers on the same machine leave it at once. */
  private static List<String> quickShutdown(List<String> arguments) {
    return arguments.stream().anyMatch(it -> it.contains(ROUTER_QUIESCE))
        ? List.of()
        : List.of("--setParameter", ROUTER_QUIESCE + "=1000");
  }

  private static List<String> warnings(
      List<String> refused, List<String> unknown, List<String> gaps) {
    List<String> warnings = new ArrayList<>();
    if (!refused.isEmpty()) {
      warnings.add(
          "mongod no longer accepts %s: ignored here, and no longer needed in the manifest"
              .formatted(String.join(", ", refused)));
    }
    if (!unknown.isEmpty()) {
      warnings.add(
          "%s of the config file: ignored in the sandbox".formatted(String.join(", ", unknown)));
    }
    gaps.forEach(gap -> warnings.add(gap + ": ignored in the sandbox"));
    return List.copyOf(warnings);
  }

  /**
   * The data directory: the volume that is mounted at this path, or a directory of the container's
   * own.
   */
  private static Path dataDirectory(ContainerRequest request, String path) {
    return request.mounted(path).orElseGet(() -> request.directory().resolve("data"));
  }

  /** Replaces a path in a mounted volume by the path on this machine. */
  private static String relocated(String word, ContainerRequest request) {
    int equals = word.startsWith("--") ? word.indexOf('=') : -1;
    String value = word.substring(equals + 1);
    return request.mounted(value).map(path -> word.substring(0, equals + 1) + path).orElse(word);
  }
}
