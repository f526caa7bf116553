package io.setkeeper.status.history;

import io.setkeeper.history.Mark;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What happened to the replica sets of a deployment. In a sharded cluster, the config servers'
 * history has the coordinator's steps.
 *
 * @param cluster the sharded cluster; empty for a replica set
 */
public record DeploymentHistory(
    String namespace, Optional<String> cluster, Instant at, List<SetHistory> sets) {
  /**
   * Reads the pods and each set's Lease. Errors of the API server are thrown as {@code
   * ApiException}.
   */
  public static DeploymentHistory read(MongoDeployment deployment, Instant now) {
    List<JsonNode> pods = deployment.kube().list(Kind.POD, deployment.namespace());
    List<SetHistory> sets = new ArrayList<>();
    for (MongoSet set : deployment.replicaSets()) {
      List<JsonNode> own = pods.stream().filter(it -> set.owns(Json.name(it))).toList();
      sets.add(HistoryReader.read(deployment.kube(), set, own, now));
    }
    return new DeploymentHistory(
        deployment.namespace(), deployment.clusterName(), now, List.copyOf(sets));
  }

  /** The part from this time on. */
  public DeploymentHistory since(Instant time) {
    return new DeploymentHistory(
        namespace, cluster, at, sets.stream().map(it -> it.since(time)).toList());
  }

  /** The JSON output of {@code history}. Its fields are a contract with scripts. */
  public ObjectNode json() {
    if (cluster.isEmpty()) {
      return HistoryJson.of(sets.getFirst());
    }
    ObjectNode json = Json.object().put("namespace", namespace).put("cluster", cluster.get());
    json.putArray("sets").addAll(sets.stream().map(HistoryJson::of).toList());
    return json;
  }

  /** All sets on one time axis. A time without a primary becomes a mark, which names its set. */
  public SetHistory merged() {
    if (cluster.isEmpty()) {
      return sets.getFirst();
    }
    Instant to = sets.stream().map(SetHistory::to).max(Comparator.naturalOrder()).orElse(at);
    return new SetHistory(
        namespace,
        cluster.get(),
        sets.stream().map(SetHistory::from).min(Comparator.naturalOrder()).orElse(at),
        to,
        sets.stream()
            .flatMap(set -> set.lanes().stream().map(it -> extended(it, set.to(), to)))
            .toList(),
        List.of(),
        sets.stream()
            .flatMap(DeploymentHistory::marks)
            .sorted(Comparator.comparing(Mark::at))
            .toList(),
        sets.isEmpty()
            ? List.of("The cluster has only routers, which keep no history.")
            : sets.stream()
                .flatMap(set -> set.notes().stream().map(it -> set.statefulSet() + ": " + it))
                .toList());
  }

  /** The clock of one set may be ahead. A lane that ended before the others would look removed. */
  private static SetHistory.MemberLane extended(
      SetHistory.MemberLane lane, Instant end, Instant to) {
    return new SetHistory.MemberLane(
        lane.member(),
        lane.periods().stream()
            .map(it -> it.to().equals(end) ? new SetHistory.Period(it.state(), it.from(), to) : it)
            .toList());
  }

  private static Stream<Mark> marks(SetHistory set) {
    return Stream.concat(
        set.withoutPrimary().stream()
            .map(it ->
                Mark.of(
                        it.from(),
                        Mark.Kind.ELECTION,
                        set.statefulSet(),
                        HistoryText.outage(set, it),
                        "")
                    .warning(true)),
        set.marks().stream().map(it -> it.member().isEmpty() ? about(set.statefulSet(), it) : it));
  }

  private static Mark about(String name, Mark mark) {
    return new Mark(
        mark.kind(),
        name,
        mark.warning(),
        mark.what(),
        mark.why(),
        mark.at(),
        mark.last(),
        mark.count(),
        mark.ids());
  }
}
