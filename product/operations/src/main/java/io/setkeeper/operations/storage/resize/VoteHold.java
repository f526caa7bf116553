package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Json;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The annotations that keep a member from voting while its volume is replaced. The sidecars follow
 * the member's own annotation. Another one remembers what a person has written there. It is not
 * among the sidecars' annotations, so that older sidecars do not object to it. Pure.
 */
public final class VoteHold {
  /** The former value of a member's annotation. An ordinal follows the key. */
  static final String FORMER = Annotations.HELD_MEMBER;

  private static final String NONE = "none";

  private VoteHold() {}

  /** Whether a plan has taken the vote, and has not given it back. */
  public static boolean isOn(ObservedSet set, int ordinal) {
    return set.annotation(FORMER + ordinal).isPresent();
  }

  /** Whether the hold is on, and nobody has changed the member's annotation to let it vote. */
  public static boolean isInForce(ObservedSet set, int ordinal) {
    return isOn(set, ordinal)
        && set.annotation(Annotations.MEMBER + ordinal)
            .filter(text -> Json.parse(text).path("votes").asInt(1) == 0)
            .isPresent();
  }

  /**
   * The annotations that take the vote. A member without a vote can't have a priority either. A
   * hold that is on keeps what it remembers.
   */
  public static AnnotationPatch begun(ObservedSet set, int ordinal) {
    Optional<String> former = set.annotation(Annotations.MEMBER + ordinal);
    ObjectNode held = former.map(Json::parse).orElseGet(Json::object);
    held.remove("priority");
    held.put("votes", 0);
    String remembered = set.annotation(FORMER + ordinal).or(() -> former).orElse(NONE);
    return AnnotationPatch.set(Annotations.MEMBER + ordinal, held.toString())
        .and(AnnotationPatch.set(FORMER + ordinal, remembered));
  }

  /** The annotations that let the member vote again. */
  public static AnnotationPatch ended(ObservedSet set, int ordinal) {
    Optional<String> former = set.annotation(FORMER + ordinal).filter(it -> !it.equals(NONE));
    return AnnotationPatch.setOrRemove(Annotations.MEMBER + ordinal, former)
        .and(AnnotationPatch.remove(FORMER + ordinal));
  }
}
