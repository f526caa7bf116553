package io.setkeeper.operations.storage.replace;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.maintenance.MaintenanceState.RebuildStage;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.operations.storage.resize.SeedExclusion;
import io.setkeeper.operations.storage.resize.VoteHold;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  public AnnotationPatch cancelled() {
    return AnnotationPatch.remove(IN_PROGRESS + ordinal, BEGUN_AT + ordinal).and(withdrawn());
  }

  /** The annotations that restore the vote and end a replacement, whoever has begun it. */
  public AnnotationPatch withdrawn() {
    return AnnotationPatch.remove(Annotations.REPLACED_MEMBER + ordinal)
        .and(new SeedExclusion(set.statefulSet(), ordinal).ended())
        .and(VoteHold.isOn(set, ordinal) ? VoteHold.ended(set, ordinal) : AnnotationPatch.NONE);
  }

  /** The mark of a rebuild that begins. */
  AnnotationPatch marked(Instant now) {
    String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
    return AnnotationPatch.set(Map.of(IN_PROGRESS + ordinal, "true", BEGUN_AT + ordinal, time));
  }

  /** The removal of the mark. The time stays. */
  AnnotationPatch unmarked() {
    return AnnotationPatch.remove(IN_PROGRESS + ordinal);
  }
}
