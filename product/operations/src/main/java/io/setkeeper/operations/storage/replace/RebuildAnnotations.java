package io.setkeeper.operations.storage.replace;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.maintenance.MaintenanceState.RebuildStage;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.operations.storage.resize.VoteHold;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The annotations that mark a member's replacement as automatic. They change in the same patches as
 * the replacement's own, so a run never takes a person's replacement for its own. Pure.
 */
public record RebuildAnnotations(ObservedSet set, int ordinal) {
  private static final String IN_PROGRESS = MaintenanceAnnotations.STATUS + "rebuilding-";
  private static final String BEGUN_AT = MaintenanceAnnotations.STATUS + "rebuilt-at-";

  /** When the last rebuild began. */
  public Optional<Instant> begunAt() {
    return set.annotation(BEGUN_AT + ordinal).flatMap(MaintenanceAnnotations::time);
  }

  /** The progress, given the PVCs of the namespace. */
  public RebuildStage stage(List<JsonNode> pvcs) {
    if (set.annotation(IN_PROGRESS + ordinal).isEmpty()
        || set.annotation(Annotations.REPLACED_MEMBER + ordinal).isEmpty()) {
      return RebuildStage.NONE;
    }
    return MemberObjects.among(set, ordinal, pvcs).hasOldData()
        ? RebuildStage.BEGUN
        : RebuildStage.VOLUME_DELETED;
  }

  /** The annotations that restore the vote and forget the rebuild. */
  public Map<String, Optional<String>> cancelled() {
    Map<String, Optional<String>> annotations =
        new HashMap<>(VoteHold.isOn(set, ordinal) ? VoteHold.ended(set, ordinal) : Map.of());
    Stream.of(IN_PROGRESS, BEGUN_AT, Annotations.REPLACED_MEMBER)
        .forEach(key -> annotations.put(key + ordinal, Optional.empty()));
    return annotations;
  }

  /** Adds the mark to some changes. */
  Map<String, Optional<String>> marking(Map<String, Optional<String>> changes, Instant now) {
    Map<String, Optional<String>> all = new HashMap<>(changes);
    all.put(IN_PROGRESS + ordinal, Optional.of("true"));
    all.put(BEGUN_AT + ordinal, Optional.of(now.truncatedTo(ChronoUnit.SECONDS).toString()));
    return all;
  }

  /** Adds the removal of the mark to some changes. The time stays. */
  Map<String, Optional<String>> unmarking(Map<String, Optional<String>> changes) {
    Map<String, Optional<String>> all = new HashMap<>(changes);
    all.put(IN_PROGRESS + ordinal, Optional.empty());
    return all;
  }
}
