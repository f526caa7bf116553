package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.Resize;
import io.setkeeper.core.state.Member;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Json;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The check for a voter with settings that are only in the replica set's config. The sidecars would
 * give it the defaults with its vote, or no vote at all if it is hidden or delayed. Pure.
 */
public final class ConfigOnlySettings {
  private ConfigOnlySettings() {}

  /** The first such voter; empty if there is none. */
  static Optional<StepReason> obstacle(MemberVolumes volumes) {
    return volumes.renewing().stream()
        .filter(volume -> volume.votes() && !volume.held())
        .map(Resize.Volume::ordinal)
        .flatMap(at -> volumes.member(at).flatMap(it -> obstacle(volumes.set(), at, it)).stream())
        .findFirst();
  }

  /** The obstacle if this voter has such settings. */
  public static Optional<StepReason> obstacle(ObservedSet set, int ordinal, Member member) {
    String name = Annotations.MEMBER + ordinal;
    ObjectNode annotation = set.annotation(name).map(Json::parse).orElseGet(Json::object);
    ObjectNode complete = annotation.deepCopy();
    complete(complete, member);
    String pod = set.podName(ordinal);
    return complete.equals(annotation)
        ? Optional.empty()
        : Optional.of(VolumeReason.ONLY_IN_CONFIG.with(pod, name, complete.toString()));
  }

  /** Adds the member's settings that the annotation lacks. */
  private static void complete(ObjectNode annotation, Member member) {
    if (member.hidden() && !annotation.has("hidden")) {
      annotation.put("hidden", true);
    }
    if (member.delaySecs() > 0 && !annotation.has("delay")) {
      annotation.put("delay", member.delaySecs());
    }
    if (member.priority() > 0 && member.priority() != 1 && !annotation.has("priority")) {
      annotation.put("priority", member.priority());
    }
  }
}
