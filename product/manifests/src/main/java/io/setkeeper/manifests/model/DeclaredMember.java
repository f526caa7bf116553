package io.setkeeper.manifests.model;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A pod's member, as the annotations of its StatefulSet declare it.
 *
 * @param delay in seconds
 * @param mayVote whether it can get a vote. An operation takes a vote only for a while
 */
public record DeclaredMember(
    String pod, long delay, boolean hidden, boolean arbiter, boolean mayVote) {

  /** The members that a StatefulSet declares, by ordinal. */
  public static List<DeclaredMember> allOf(JsonNode statefulSet) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    return IntStream.range(set.firstOrdinal(), set.firstOrdinal() + Math.min(set.replicas(), 50))
        .mapToObj(it -> of(statefulSet, it))
        .toList();
  }

  static DeclaredMember of(JsonNode statefulSet, int ordinal) {
    JsonNode settings = parse(Meta.annotation(statefulSet, Annotations.MEMBER + ordinal));
    long delay = Json.number(settings, 0, "delay");
    boolean isHeld = !Meta.annotation(statefulSet, Annotations.HELD_MEMBER + ordinal).isEmpty();
    return new DeclaredMember(
        Json.name(statefulSet) + "-" + ordinal,
        delay,
        Fields.flag(settings, "hidden"),
        Fields.flag(settings, "arbiter"),
        (isHeld && delay <= 0) || Json.number(settings, delay > 0 ? 0 : 1, "votes") > 0);
  }

  /** The sidecar reports an annotation that is not JSON. */
  private static JsonNode parse(String annotation) {
    try {
      return Json.MAPPER.readTree(annotation);
    } catch (JacksonException _) {
      return MissingNode.getInstance();
    }
  }

  /** Whether it has the present data. */
  public boolean isCurrent() {
    return !arbiter && delay <= 0;
  }

  /** Whether it can become primary, unless its priority is 0. */
  public boolean isOrdinary() {
    return isCurrent() && !hidden && mayVote;
  }
}
