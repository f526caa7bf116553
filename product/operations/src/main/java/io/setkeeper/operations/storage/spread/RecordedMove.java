package io.setkeeper.operations.storage.spread;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.spread.Move;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.StoredJson;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.operations.storage.replace.MemberObjects;
import io.setkeeper.operations.storage.replace.RebuildAnnotations;
import io.setkeeper.operations.storage.resize.VoteHold;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A move that has begun, as an annotation of the StatefulSet records it. Pure.
 *
 * @param isAutomatic whether {@code maintain} has begun it, and may therefore continue it
 */
public record RecordedMove(
    @JsonUnwrapped Move move, Instant begunAt, @JsonProperty("automatic") boolean isAutomatic) {
  private static final String MOVED_AT = MaintenanceAnnotations.STATUS + "moved-at-";

  /** For this long, no automatic move touches a node or zone that has a member which was moved. */
  private static final Duration QUIET = Duration.ofDays(7);

  /** In place of a time: a volume was deleted in vain, so only a person may try again. */
  private static final String FAILED = "failed";

  /** The unfinished move, also that of a member that was scaled down. */
  public static Optional<RecordedMove> of(ObservedSet set) {
    return keys(set.statefulSet(), Annotations.MOVED_MEMBER)
        .flatMap(key -> set.annotation(key).map(text -> parse(key, text)).stream())
        .findFirst();
  }

  static boolean isIn(JsonNode statefulSet) {
    return keys(statefulSet, Annotations.MOVED_MEMBER).findAny().isPresent();
  }

  private static Stream<String> keys(JsonNode statefulSet, String prefix) {
    return Fields.strings(statefulSet, "metadata", "annotations").keySet().stream()
        .filter(it -> it.startsWith(prefix));
  }

  /** Whether {@code maintain} has begun a move, and has not finished it. */
  public static boolean isAutomatic(ObservedSet set) {
    try {
      return of(set).filter(it -> it.isAutomatic).isPresent();
    } catch (BlockedException _) {
      return false;
    }
  }

  private static RecordedMove parse(String key, String text) {
    return StoredJson.readWithDefaults(text, RecordedMove.class)
        .orElseThrow(() -> new BlockedException(SpreadReason.RECORD_INVALID.with(key)));
  }

  /** The move in an annotation; empty if the text is none. */
  static Optional<Move> move(String text) {
    return StoredJson.readWithDefaults(text, Move.class);
  }

  /** The pods that {@code maintain} has moved recently. */
  static Set<String> movedRecently(ObservedSet set, Instant now) {
    return set.ordinals()
        .filter(ordinal ->
            set.annotation(MOVED_AT + ordinal)
                .flatMap(
                    it -> it.equals(FAILED) ? Optional.of(now) : MaintenanceAnnotations.time(it))
                .filter(now.minus(QUIET)::isBefore)
                .isPresent())
        .mapToObj(set::podName)
        .collect(Collectors.toSet());
  }

  AnnotationPatch begun(ObservedSet set) {
    Instant time = begunAt.truncatedTo(ChronoUnit.SECONDS);
    String value = Json.of(new RecordedMove(move, time, isAutomatic)).toString();
    return AnnotationPatch.set(Annotations.MOVED_MEMBER + move.ordinal(), value)
        .and(
            isAutomatic
                ? AnnotationPatch.set(MOVED_AT + move.ordinal(), time.toString())
                : AnnotationPatch.NONE)
        .and(
            move.way() == Move.Way.VOTE
                ? VoteHold.begun(set, move.ordinal())
                : AnnotationPatch.NONE);
  }

  /** A person's move lets the CronJob move every member again. */
  AnnotationPatch ended(MemberObjects member) {
    ObservedSet set = member.set();
    if (!isAutomatic) {
      return removed(member)
          .and(AnnotationPatch.remove(keys(set.statefulSet(), MOVED_AT).toList()));
    }
    boolean wasInVain =
        move.way() == Move.Way.VOLUME
            && set.withZones()
                .pod(move.ordinal())
                .flatMap(move.kind()::of)
                .filter(move.avoided()::containsKey)
                .isPresent();
    return wasInVain
        ? removed(member).and(AnnotationPatch.set(MOVED_AT + move.ordinal(), FAILED))
        : removed(member);
  }

  /** A move that has cost the set a vote for a while counts as made, so it is not repeated. */
  AnnotationPatch cancelled(MemberObjects member) {
    return isAutomatic && !VoteHold.isOn(member.set(), move.ordinal())
        ? removed(member).and(AnnotationPatch.remove(MOVED_AT + move.ordinal()))
        : removed(member);
  }

  /**
   * A move of the pod alone holds no vote, so a hold would be that of another command. The hold of
   * a member with a condemned PVC stays until {@code replace} has finished.
   */
  private AnnotationPatch removed(MemberObjects member) {
    AnnotationPatch record = AnnotationPatch.remove(Annotations.MOVED_MEMBER + move.ordinal());
    return move.way() == Move.Way.POD || member.hasCondemnedPvc()
        ? record
        : record.and(new RebuildAnnotations(member.set(), move.ordinal()).withdrawn());
  }
}
