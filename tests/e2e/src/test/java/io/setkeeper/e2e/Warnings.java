package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.e2e.history.Shape;
import io.setkeeper.fixture.Mongods;
import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.TestSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The warnings in a status of the reference set, at a time without a fault or a command.
 *
 * @param status the answer of {@code status -o json}
 */
record Warnings(TestSet set, Shape shape, JsonNode status) {
  /** They are about the version of MongoDB, or about something that has happened. */
  private static final Set<String> TRUE_AT_ANY_TIME =
      Set.of("unsafe-version", "writes-rolled-back");

  /** The groups of members of which it says that their loss would stop writes. */
  List<Set<String>> singlePoints() {
    return status.at("/risks/singlePoints").valueStream().map(Warnings::pods).toList();
  }

  long dataVoters() {
    return voters().filter(it -> !it.path("state").asString().equals("ARBITER")).count();
  }

  private Stream<JsonNode> voters() {
    return status.path("members").valueStream().filter(it -> it.path("votes").asInt() > 0);
  }

  private static Set<String> pods(JsonNode point) {
    return point.path("pods").valueStream().map(JsonNode::asString).collect(Collectors.toSet());
  }

  /**
   * Returns the warnings that are not true, by their codes. A wrong number of voters is among them,
   * because a true warning of its consequences must not excuse it.
   */
  Map<String, String> untrue() {
    Map<String, String> found = new TreeMap<>();
    Stream.of("/problems", "/warnings", "/backup/warnings", "/open")
        .flatMap(path -> status.at(path).valueStream())
        .forEach(it -> found.put(it.path("code").asString(), it.toString()));
    found.keySet().removeAll(TRUE_AT_ANY_TIME);
    status.path("issues").forEach(it -> found.put("not healthy", it.asString()));
    status.path("restores").forEach(it -> found.put("unfinished restore", it.toString()));
    status
        .path("operations")
        .valueStream()
        // The owner may leave an upgrade undecided.
        .filter(it -> !it.toString().matches(".*setkeeper upgrade[^\"]*--finish.*"))
        .forEach(it -> found.put("unfinished operation", it.toString()));
    status
        .at("/risks/singlePoints")
        .valueStream()
        .filter(it -> !stopsWrites(it.path("name").asString()))
        .forEach(it -> found.put("single point of failure", it.toString()));
    long voters = voters().count();
    int expected = shape.voters(status.path("members").size());
    if (voters != expected) {
      found.put("voters", "%d members vote instead of %d".formatted(voters, expected));
    }
    return found;
  }

  /** The node {@code node-a} is the zone {@code a}. */
  private boolean stopsWrites(String nodeOrZone) {
    List<Pod> pods = set.pods();
    Set<String> lost =
        pods.stream()
            .filter(it -> it.getSpec().getNodeName().matches("(node-)?" + nodeOrZone))
            .map(it -> it.getMetadata().getName())
            .collect(Collectors.toSet());
    List<Seen.Member> voters =
        TestSet.patiently("the config").until(() -> votersInTheConfig(pods), it -> !it.isEmpty());
    List<Seen.Member> withData =
        voters.stream().filter(it -> !it.state().equals("ARBITER")).toList();
    List<Seen.Member> left = withData.stream().filter(it -> !lost.contains(it.pod())).toList();
    return left.size() < Math.min(voters.size() / 2 + 1, withData.size())
        || left.stream().noneMatch(it -> it.priority() > 0);
  }

  private List<Seen.Member> votersInTheConfig(List<Pod> pods) {
    try (Mongods mongods = set.mongods().copy()) {
      return pods.stream()
          .flatMap(it -> mongods.ask(it).stream())
          .limit(1)
          .flatMap(it -> it.members().stream())
          .filter(it -> it.votes() > 0)
          .toList();
    }
  }
}
