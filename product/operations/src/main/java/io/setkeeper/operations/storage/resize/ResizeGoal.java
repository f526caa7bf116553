package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.plan.storage.Resize;
import io.setkeeper.manifests.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The goal of one resize. What the request leaves open comes from the StatefulSet at the first
 * read. If a later read could change the goal, members that have moved would lose their volumes
 * again, for a size that nobody has checked.
 */
final class ResizeGoal {
  private final ResizeRequest request;
  private final Set<String> newPvcUids = new HashSet<>();
  private Optional<DesiredVolume> wanted = Optional.empty();

  ResizeGoal(ResizeRequest request) {
    this.request = request;
  }

  DesiredVolume of(JsonNode statefulSet) {
    if (wanted.isEmpty()) {
      wanted = Optional.of(request.of(statefulSet));
    }
    return wanted.orElseThrow();
  }

  /**
   * The volumes during a move. A PVC that has met the goal is kept when maintenance expands it.
   * Otherwise it would be deleted and expanded in turn, without end.
   */
  List<Resize.Volume> renewing(MemberVolumes volumes) {
    volumes.ofPods().stream()
        .filter(volumes.wanted()::isAskedFor)
        .map(Json::uid)
        .forEach(newPvcUids::add);
    return volumes.renewing(pvc -> newPvcUids.contains(Json.uid(pvc)));
  }
}
