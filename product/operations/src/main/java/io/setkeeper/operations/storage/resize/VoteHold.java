package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Json;
import java.util.Map;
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
  public static Map<String, Optional<String>> begun(ObservedSet set, int ordinal) {
    Optional<String> former = set.annotation(Annotations.MEMBER + ordinal);
    ObjectNode held = former.map(Json::parse).orElseGet(Json::object);
    held.remove("priority");
    held.put("votes", 0);
    return Map.of(
        Annotations.MEMBER + ordinal,
        Optional.of(held.toString()),
        FORMER + ordinal,
        Optional.of(set.annotation(FORMER + ordinal).or(() -> former).orElse(NONE)));
  }

  /** The annotations that let the member vote again. */
  public static Map<String, Optional<String>> ended(ObservedSet set, int ordinal) {
    return Map.of(
        Annotations.MEMBER + ordinal,
        set.annotation(FORMER + ordinal).filter(former -> !former.equals(NONE)),
        FORMER + ordinal,
        Optional.empty());
  }
}
