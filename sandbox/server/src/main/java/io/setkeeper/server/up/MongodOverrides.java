package io.setkeeper.server.up;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.kubernetes.exit.MongodTermination;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.server.manifest.MongodFlag;
import io.setkeeper.server.manifest.SetManifest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The options and server parameters that a user adds to the mongods of a sandbox. */
public record MongodOverrides(List<String> options, List<String> parameters) {
  private static final int LOG_LINES = 20;
  private static final Set<String> IDENTITY = Set.of("--replSet", "--shardsvr", "--configsvr");

  /** The parameters that act where clients connect. A mongos refuses most others of mongod. */
  private static final Set<String> FOR_ROUTERS =
      Set.of("enableTestCommands", "cursorTimeoutMillis", "authenticationMechanisms");

  boolean isGiven() {
    return !options.isEmpty() || !parameters.isEmpty();
  }

  /** The option that messages name. */
  String name() {
    return options.isEmpty() ? "--set-parameter" : "--mongod-option";
  }

  /**
   * The options for mongod. Of two for the same setting, the later one counts.
   *
   * @throws CommandException if one is not valid
   */
  List<MongodFlag> flags() {
    Map<String, MongodFlag> flags = new LinkedHashMap<>();
    Stream.concat(
            options.stream().map(MongodFlag::parse), parameters.stream().map(MongodFlag::parameter))
        .forEach(flag -> flags.put(flag.setting(), flag));
    return List.copyOf(flags.values());
  }

  /** Gives a set, or a part of a cluster, the options that are for it. */
  void addTo(SetManifest set) {
    List<MongodFlag> own = flagsFor(set);
    for (MongodFlag flag : own) {
      if (set.cluster().isPresent() && IDENTITY.contains(flag.flag())) {
        throw new CommandException(
            "--mongod-option can't set %s in a sharded cluster, whose sets need different values"
                .formatted(flag.flag()),
            "Omit it");
      }
    }
    if (!own.isEmpty()) {
      set.add(own);
    }
  }

  /** An option such as notablescan is meant for the application's data, which only shards have. */
  private List<MongodFlag> flagsFor(SetManifest set) {
    Predicate<MongodFlag> applies =
        switch (set.cluster().flatMap(_ -> set.template().role()).orElse(ClusterRole.SHARD)) {
          case SHARD -> _ -> true;
          case CONFIG -> flag -> flag.parameterName().isPresent();
          case ROUTER -> flag -> flag.parameterName().filter(FOR_ROUTERS::contains).isPresent();
        };
    return flags().stream().filter(applies).toList();
  }

  /**
   * Refuses a set that the sandbox has with other options, because {@code up} keeps it as it is.
   */
  void checkExisting(SetManifest set, Kube kube) {
    Optional<MongodSpec> mongod =
        set.existing(kube).flatMap(it -> MongoSet.template(kube, it).member());
    for (MongodFlag flag : flagsFor(set)) {
      if (mongod.isPresent()
          && mongod.get().options().stream().map(MongodFlag::of).noneMatch(flag::equals)) {
        throw set.existsWithout("this " + flag.setting());
      }
    }
  }

  /** Ends the wait for a set as soon as a mongod refuses its options, because no restart helps. */
  void checkAccepted(Kube kube, MongoSet set) {
    for (JsonNode pod : set.pods(kube)) {
      Ref ref = Ref.to(Kind.POD, set.namespace(), Json.name(pod));
      Optional<Diagnostic> why =
          MongodTermination.of(pod)
              .filter(_ -> awaitsRestart(pod, set.container()))
              .map(end -> end.withLog(kube.lastLines(ref, set.container(), LOG_LINES)).why())
              .filter(it -> it.is(ExitReason.OPTIONS));
      if (why.isPresent()) {
        throw new CommandException(
            "The mongod of %s exited %s".formatted(ref, ExitReason.how(why.get())),
            "Correct %s. Unless the sandbox is temporary, delete it first: setkeeper down --volumes"
                .formatted(name()));
      }
    }
  }

  /** Only meanwhile is the container's log that of the run that failed. */
  private static boolean awaitsRestart(JsonNode pod, String container) {
    return pod.at("/status/containerStatuses")
        .valueStream()
        .anyMatch(it -> Json.text(it, "name").equals(container) && it.path("state").has("waiting"));
  }
}
