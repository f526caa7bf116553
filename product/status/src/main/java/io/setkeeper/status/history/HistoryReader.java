package io.setkeeper.status.history;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.history.History;
import io.setkeeper.history.LaneState;
import io.setkeeper.kubernetes.Placements;
import io.setkeeper.kubernetes.history.HistoryAnnotation;
import io.setkeeper.kubernetes.history.StoredHistory;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The reader of a set's history. It asks no mongod, so it needs no credentials. */
final class HistoryReader {
  /** The time in which a new pod enters the history, with a margin for its node's clock. */
  private static final Duration SLACK = Duration.ofMinutes(2);

  private static final String WHY =
      "The sidecars may lack a permission that their log names:"
          + " docs/operate/history.md#if-the-history-is-missing";

  private HistoryReader() {}

  static SetHistory read(Kube kube, MongoSet set, List<JsonNode> pods, Instant now) {
    Ref lease = Ref.to(Kind.LEASE, set.namespace(), DeclaredSet.recordName(set.name()));
    String value = kube.find(lease).map(it -> Meta.annotation(it, Annotations.HISTORY)).orElse("");
    return of(set.namespace(), set.name(), HistoryAnnotation.read(value), pods, now);
  }

  static SetHistory of(
      String namespace, String name, StoredHistory stored, List<JsonNode> pods, Instant now) {
    History history = stored instanceof StoredHistory.Valid(History it) ? it : History.EMPTY;
    boolean isWatched = isWatched(history, pods.stream().map(PodObject::new).toList(), now);
    List<String> notes =
        switch (stored) {
          case StoredHistory.Newer(int format) ->
              List.of(
                  ("The history has format %d, which this version can't read. Use the same"
                          + " version of the CLI as the sidecars.")
                      .formatted(format));
          case StoredHistory.Damaged _ ->
              List.of(
                  "The stored history is damaged. The sidecars begin a new one with the next change"
                      + " of the set.");
          case StoredHistory.Valid _ when history.lanes().isEmpty() ->
              List.of(
                  "No member is recorded yet. The history begins when the set has formed. " + WHY);
          case StoredHistory.Valid _ when isWatched || now.isBefore(history.until().plus(SLACK)) ->
              List.of();
          case StoredHistory.Valid _ ->
              List.of(
                  "No sidecar is recording the history. "
                      + (pods.isEmpty() ? "The set has no pod." : WHY));
        };
    return SetHistory.of(namespace, name, history, isWatched, now, notes);
  }

  /**
   * Whether a change since the last write would have been recorded. A sidecar must have run ever
   * since, and none may have overlooked a restart of a member.
   */
  private static boolean isWatched(History history, List<PodObject> pods, Instant now) {
    Instant written = history.until().plus(SLACK);
    boolean hasWitness =
        pods.stream()
            .filter(pod -> Placements.of(pod).failedSince(now).isEmpty())
            .flatMap(pod -> starts(pod, Container::isSidecar))
            .anyMatch(written::isAfter);
    boolean hasMissed =
        pods.stream()
            .filter(pod -> history.lane(pod.name()).state() != LaneState.ABSENT && pod.isReady())
            .flatMap(pod -> starts(pod, Container::runsMongod))
            .anyMatch(start -> start.isAfter(written) && now.isAfter(start.plus(SLACK)));
    return !history.recorder().pod().isEmpty() && hasWitness && !hasMissed;
  }

  private static Stream<Instant> starts(PodObject pod, Predicate<Container> which) {
    return pod.template(ConfigMaps.NONE).allContainers().stream()
        .filter(which)
        .flatMap(container -> pod.status(container.name()).stream())
        .flatMap(status -> Fields.optional(status, "state", "running", "startedAt").stream())
        .map(Instant::parse);
  }
}
