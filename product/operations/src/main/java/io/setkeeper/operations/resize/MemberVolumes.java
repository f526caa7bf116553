package io.setkeeper.operations.resize;

import io.setkeeper.core.plan.Resize;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Pod;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.operations.ObservedSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * The volumes of a set's members at one moment. Pure.
 *
 * @param claims the namespace's claims, by name
 */
record MemberVolumes(ObservedSet set, WantedVolume wanted, Map<String, JsonNode> claims) {
  MemberVolumes {
    claims = Map.copyOf(claims);
  }

  /** The volumes as the plan sees them, where they can grow. */
  List<Resize.Volume> growing() {
    return volumes(wanted::isReachedBy);
  }

  /**
   * The volumes as the plan sees them, where the members move onto new ones. A claim that is being
   * deleted is still the old one.
   */
  List<Resize.Volume> renewing() {
    return volumes(claim -> wanted.isAskedFor(claim) && !Json.terminating(claim));
  }

  private List<Resize.Volume> volumes(Predicate<JsonNode> fits) {
    return ordinals().mapToObj(ordinal -> volume(ordinal, fits)).toList();
  }

  private IntStream ordinals() {
    int start = Fields.number(set.statefulSet(), 0, "spec", "ordinals", "start");
    return IntStream.range(start, start + set.pods());
  }

  /**
   * Without a claim, the StatefulSet makes one as it is wanted now. A member that is not known
   * counts as a voter: its volume stays.
   */
  private Resize.Volume volume(int ordinal, Predicate<JsonNode> fits) {
    Optional<Member> member = member(ordinal);
    return new Resize.Volume(
        ordinal,
        claim(ordinal).filter(fits.negate()).isEmpty(),
        member.map(Member::voting).orElse(true),
        VoteHold.isOn(set, ordinal),
        set.primary()
            .filter(in -> member.filter(m -> m.id() == in.selfId()).isPresent())
            .isPresent());
  }

  /** The member of a pod; empty if the primary's config does not name the pod. */
  Optional<Member> member(int ordinal) {
    return set.snapshot()
        .pod(ordinal)
        .map(Pod::host)
        .flatMap(host -> set.primary().flatMap(in -> in.config().member(host)));
  }

  /** The claims of the pods that the StatefulSet wants. */
  List<JsonNode> ofPods() {
    return ordinals().boxed().flatMap(ordinal -> claim(ordinal).stream()).toList();
  }

  Optional<JsonNode> claim(int ordinal) {
    return Optional.ofNullable(claims.get(wanted.claimOf(pod(ordinal))));
  }

  /** The name of a pod. */
  String pod(int ordinal) {
    return Json.name(set.statefulSet()) + "-" + ordinal;
  }
}
