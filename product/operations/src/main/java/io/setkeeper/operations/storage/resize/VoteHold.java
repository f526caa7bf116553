package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Pod;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The annotations that keep a member from voting while its volume is replaced. The sidecars follow
 * the member's own annotation. Another one remembers what a person has written there. Pure.
 *
 * <p><em>Why a late deletion is safe.</em> The deletion of a PVC can't name the version of the
 * StatefulSet, and it may arrive long after the read. So a command first <em>condemns</em> the PVC,
 * in a patch that names that version. If the vote was returned before, the patch is refused. After
 * it, the sidecars give no vote, whatever the member's own annotation says, and no command ends the
 * hold while the PVC exists. The limit: a sidecar that has seen a reset of the member's annotation,
 * but not yet the hold after it, can still give the vote.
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

  /**
   * Whether the hold is on, and no change of the member's annotation lets it vote. A sidecar can
   * give the vote before it sees the condemned PVC, so a hold must be written again if such a
   * member has a vote.
   */
  public static boolean isInForce(ObservedSet set, int ordinal) {
    if (!isOn(set, ordinal)) {
      return false;
    }
    boolean hasList = set.annotation(Annotations.CONDEMNED_PVCS + ordinal).isPresent();
    return (hasList && member(set, ordinal).filter(Member::voting).isEmpty())
        || set.annotation(Annotations.MEMBER + ordinal)
            .filter(text -> Json.parse(text).path("votes").asInt(1) == 0)
            .isPresent();
  }

  /** The member of a pod, as a primary reports it. */
  static Optional<Member> member(ObservedSet set, int ordinal) {
    return set.snapshot()
        .pod(ordinal)
        .map(Pod::host)
        .flatMap(host -> set.anyPrimary().flatMap(in -> in.config().member(host)));
  }

  /**
   * Whether a command may delete this PVC of a member at any time. An older CLI leaves the list
   * when it ends the hold, and then the list has no meaning.
   */
  public static boolean isCondemned(ObservedSet set, int ordinal, JsonNode pvc) {
    return isOn(set, ordinal)
        && set.annotation(Annotations.CONDEMNED_PVCS + ordinal)
            .filter(uids -> List.of(uids.split(",", -1)).contains(Json.uid(pvc)))
            .isPresent();
  }

  /**
   * The annotations that must be written before the PVCs of a held member are deleted. They repeat
   * the hold, in case somebody has reset it.
   */
  public static AnnotationPatch condemning(ObservedSet set, int ordinal, List<JsonNode> pvcs) {
    String uids = pvcs.stream().map(Json::uid).collect(Collectors.joining(","));
    return begun(set, ordinal)
        .and(
            AnnotationPatch.set(
                Annotations.CONDEMNED_PVCS + ordinal, uids.isEmpty() ? NONE : uids));
  }

  /**
   * The annotations that take the vote. A member without a vote can't have a priority either. A
   * hold that is on keeps what it remembers, and a new one drops the list of an earlier one.
   */
  public static AnnotationPatch begun(ObservedSet set, int ordinal) {
    Optional<String> former = set.annotation(Annotations.MEMBER + ordinal);
    ObjectNode held = former.map(Json::parse).orElseGet(Json::object);
    held.remove("priority");
    held.put("votes", 0);
    String remembered = set.annotation(FORMER + ordinal).or(() -> former).orElse(NONE);
    AnnotationPatch hold =
        AnnotationPatch.set(Annotations.MEMBER + ordinal, held.toString())
            .and(AnnotationPatch.set(FORMER + ordinal, remembered));
    String list = Annotations.CONDEMNED_PVCS + ordinal;
    boolean isLeftOver = !isOn(set, ordinal) && set.annotation(list).isPresent();
    return isLeftOver ? hold.and(AnnotationPatch.remove(list)) : hold;
  }

  /** The annotations that let the member vote again. No condemned PVC of it may exist. */
  public static AnnotationPatch ended(ObservedSet set, int ordinal) {
    Optional<String> former = set.annotation(FORMER + ordinal).filter(it -> !it.equals(NONE));
    return AnnotationPatch.setOrRemove(Annotations.MEMBER + ordinal, former)
        .and(AnnotationPatch.remove(FORMER + ordinal, Annotations.CONDEMNED_PVCS + ordinal));
  }
}
