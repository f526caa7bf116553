package io.setkeeper.server;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.state.Join;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.SituationReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * The StatefulSets of a sandbox that are members of a replica set outside it.
 *
 * @param joins by the arguments that name the StatefulSet in a command
 */
record JoinedSets(Map<String, Join> joins) {
  /** Reads the stored objects, so the sandbox need not run. */
  static JoinedSets read(StateDirectory directory) {
    Path statefulSets = directory.objects().resolve("statefulsets.apps");
    Map<String, Join> joins = new TreeMap<>();
    for (String namespace : names(statefulSets)) {
      String options = new SandboxTarget(directory, Environment.ofProcess()).options(namespace);
      for (String file : names(statefulSets.resolve(namespace))) {
        String name = file.replaceFirst("\\.json$", "");
        recordedIn(
                directory
                    .objects()
                    .resolve("configmaps", namespace, DeclaredSet.recordName(name) + ".json"))
            .filter(JoinedSets::hasSourceOutside)
            .ifPresent(it -> joins.put("statefulset/" + name + options, it));
      }
    }
    return new JoinedSets(joins);
  }

  private static List<String> names(Path directory) {
    return Stream.ofNullable(directory.toFile().list()).flatMap(Arrays::stream).toList();
  }

  /** A damaged sandbox must still be able to stop. */
  private static Optional<Join> recordedIn(Path configMap) {
    try {
      return SituationReader.recordedIn(Json.MAPPER.readTree(Files.readString(configMap))).join();
    } catch (IOException | JacksonException unreadable) {
      return Optional.empty();
    }
  }

  private static boolean hasSourceOutside(Join join) {
    return join.seeds().stream().anyMatch(it -> !it.host().contains(".svc"));
  }

  /** Refuses to stop members whose votes a source needs. */
  void requireNoVotes(boolean isRunning) {
    joins.forEach((set, join) -> {
      if (Situation.of(join).migration().filter(Join::needsPods).isPresent()) {
        throw new CommandException(
            "The sandbox has the votes of the replica set at %s, which has no primary without them"
                .formatted(join.seeds().getFirst()),
            "%s the votes: setkeeper migrate --abort %s\n  If you no longer need that replica set, add --force"
                .formatted(isRunning ? "First return" : "Start the sandbox, and return", set));
      }
    });
  }

  /** The warnings after the sandbox was deleted, each with a line break before it. */
  String warnings() {
    return joins.values().stream()
        .filter(it -> !it.added().isEmpty() && !it.needsPods())
        .map(it ->
            "\nWarning: the replica set at %s still lists the sandbox's members, without votes. Remove them there with %s"
                .formatted(it.seeds().getFirst(), Situation.of(it).removalCommand()))
        .collect(Collectors.joining());
  }
}
