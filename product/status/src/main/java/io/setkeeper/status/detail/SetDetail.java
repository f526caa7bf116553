package io.setkeeper.status.detail;

import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Place;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.explain.SetExplanation;
import io.setkeeper.status.history.SetHistory;
import io.setkeeper.status.overview.SetRow;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * One reading of a set.
 *
 * @param members empty if the set's health is not known
 */
public record SetDetail(
    Place place,
    Instant at,
    JsonNode statefulSet,
    SetRow row,
    Optional<Members> members,
    SetHistory history) {
  /**
   * What the members have answered.
   *
   * @param zones by pod. They are not in the explanation, which would then tag the members with
   *     them even if the sidecar may not read nodes.
   * @param syncSources the {@code _id} of each member's sync source, by its own
   */
  public record Members(
      StatusSnapshot state,
      SetExplanation explanation,
      Map<String, String> zones,
      Map<Integer, Integer> syncSources) {}

  public MongoSet set() {
    return row.summary().set();
  }

  /** The sharded cluster whose label the set has. */
  Optional<String> cluster() {
    return new StatefulSetObject(statefulSet).cluster();
  }

  /** A call of a verb for this set. */
  String command(String verb) {
    return "setkeeper %s statefulset/%s%s"
        .formatted(verb, set().name(), place.options(set().namespace()));
  }

  /** A call of kubectl in the set's namespace. */
  String kubectl(String words) {
    return "kubectl %s -n %s%s".formatted(words, set().namespace(), place.kubectlOptions());
  }
}
