package io.setkeeper.status.history;

import io.setkeeper.core.history.Mark;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What happened to the sets of a sharded cluster. The config servers' history has the coordinator's
 * steps.
 */
public record ClusterHistory(ShardedCluster cluster, Instant at, List<SetHistory> sets) {
  /** Reads the history of each set. */
  public static ClusterHistory read(Kube kube, ShardedCluster cluster, Instant now) {
    List<JsonNode> pods = kube.list(Kind.POD, cluster.namespace());
    return new ClusterHistory(
        cluster,
        now,
        cluster.sets().stream()
            .map(
                set ->
                    HistoryReader.read(
                        kube,
                        set,
                        pods.stream().filter(it -> set.owns(Json.name(it))).toList(),
                        now))
            .toList());
  }

  /** The part from this time on. */
  public ClusterHistory since(Instant time) {
    return new ClusterHistory(cluster, at, sets.stream().map(it -> it.since(time)).toList());
  }

  /** The JSON output of {@code history}. Its fields are a contract with scripts. */
  public ObjectNode json() {
    ObjectNode json =
        Json.object().put("namespace", cluster.namespace()).put("cluster", cluster.name());
    json.putArray("sets").addAll(sets.stream().map(HistoryJson::of).toList());
    return json;
  }

  /** All sets on one time axis. A time without a primary becomes a mark, which names its set. */
  public SetHistory merged() {
    Instant to = sets.stream().map(SetHistory::to).max(Comparator.naturalOrder()).orElse(at);
    return new SetHistory(
        cluster.namespace(),
        cluster.name(),
        sets.stream().map(SetHistory::from).min(Comparator.naturalOrder()).orElse(at),
        to,
        sets.stream()
            .flatMap(set -> set.lanes().stream().map(it -> extended(it, set.to(), to)))
            .toList(),
        List.of(),
        sets.stream()
            .flatMap(ClusterHistory::marks)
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
        lane.stretches().stream()
            .map(it -> it.to().equals(end) ? new SetHistory.Stretch(it.state(), it.from(), to) : it)
            .toList());
  }

  private static Stream<Mark> marks(SetHistory set) {
    return Stream.concat(
        set.withoutPrimary().stream()
            .map(
                it ->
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
