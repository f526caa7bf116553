package io.setkeeper.operations.resize;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Annotations;
import io.setkeeper.core.state.Member;
import io.setkeeper.manifests.json.Json;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The check for a voter with settings that are only in the replica set's config. The sidecars would
 * give it the defaults with its vote, or no vote at all if it is hidden or delayed. Pure.
 */
record ConfigOnlySettings(MemberVolumes volumes) {

  /** The first such voter; empty if there is none. */
  Optional<StepReason> obstacle() {
    return volumes.renewing().stream()
        .filter(volume -> volume.votes() && !volume.held())
        .flatMap(volume -> obstacle(volume.ordinal()).stream())
        .findFirst();
  }

  private Optional<StepReason> obstacle(int ordinal) {
    String name = Annotations.MEMBER + ordinal;
    ObjectNode annotation = volumes.set().annotation(name).map(Json::parse).orElseGet(Json::object);
    ObjectNode complete = annotation.deepCopy();
    volumes.member(ordinal).ifPresent(member -> complete(complete, member));
    return complete.equals(annotation)
        ? Optional.empty()
        : Optional.of(
            VolumeReason.ONLY_IN_CONFIG.with(volumes.pod(ordinal), name, complete.toString()));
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
