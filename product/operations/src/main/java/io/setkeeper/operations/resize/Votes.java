package io.setkeeper.operations.resize;

import io.setkeeper.core.plan.Resize;
import io.setkeeper.core.state.Annotations;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * What must hold for the votes while members move onto new volumes, one after the other: two others
 * with the present data vote, and the sidecars can give a vote back as it was. Pure.
 */
record Votes(MemberVolumes volumes) {

  /** What keeps the members from moving. A vote that this change has taken comes back. */
  Optional<Refusal> obstacle() {
    return obstacle(Resize.Volume::held);
  }

  /** What keeps one member from being without its vote, or without its data, now. */
  Optional<Refusal> obstacleTo(int ordinal) {
    return obstacle(volume -> volume.ordinal() == ordinal);
  }

  private Optional<Refusal> obstacle(Predicate<Resize.Volume> isMoving) {
    List<Member> members =
        volumes.set().primary().map(Mongod.InSet::config).map(it -> it.members()).orElse(List.of());
    List<Member> moving =
        volumes.renewing().stream()
            .filter(isMoving)
            .flatMap(volume -> volumes.member(volume.ordinal()).stream())
            .toList();
    long voters =
        members.stream()
            .filter(member -> !member.arbiterOnly() && member.delaySecs() == 0)
            .filter(member -> member.voting() || moving.contains(member))
            .count();
    return voters < Resize.FEWEST ? Optional.of(tooFew(voters, members.size())) : onlyInConfig();
  }

  private Refusal tooFew(long voters, int members) {
    return new Refusal(
        "The set has %d voters with data and without a delay. It needs %d, to do without one of them"
            .formatted(voters, Resize.FEWEST),
        members < Resize.FEWEST
            ? "Scale it to three first: setkeeper scale statefulset/%s --replicas=3"
                .formatted(Json.name(volumes.set().statefulSet()))
            : "Let another member vote without a delay first: change its annotation %sN"
                .formatted(Annotations.MEMBER));
  }

  /**
   * A voter with settings that are only in the config. The sidecars would give it the defaults with
   * its vote, or no vote at all if it is hidden or delayed.
   */
  private Optional<Refusal> onlyInConfig() {
    return volumes.renewing().stream()
        .filter(volume -> volume.votes() && !volume.held())
        .flatMap(volume -> onlyInConfig(volume.ordinal()).stream())
        .findFirst();
  }

  private Optional<Refusal> onlyInConfig(int ordinal) {
    String name = Annotations.MEMBER + ordinal;
    ObjectNode annotation = volumes.set().annotation(name).map(Json::parse).orElseGet(Json::object);
    ObjectNode complete = annotation.deepCopy();
    volumes.member(ordinal).ifPresent(member -> complete(complete, member));
    return complete.equals(annotation)
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                "%s has settings that are only in the replica set's config, and would lose them"
                    .formatted(volumes.pod(ordinal)),
                "Write them into its annotation first: kubectl annotate --overwrite -n %s statefulset/%s '%s=%s'"
                    .formatted(
                        Json.namespace(volumes.set().statefulSet()),
                        Json.name(volumes.set().statefulSet()),
                        name,
                        complete)));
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
