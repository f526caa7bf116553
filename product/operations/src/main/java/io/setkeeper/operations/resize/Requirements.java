package io.setkeeper.operations.resize;

import io.setkeeper.core.plan.Resize;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.rule.ClaimClasses;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.StoredData;
import io.setkeeper.operations.OldRollOutChecks;
import io.setkeeper.remote.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * What must hold before the volumes of a set are changed. Pure.
 *
 * @param storageClass finds a StorageClass by its name
 * @param anew the command that moves the members onto new volumes
 */
record Requirements(
    MemberVolumes volumes,
    Function<String, Optional<? extends JsonNode>> storageClass,
    String anew) {

  /** What keeps the volumes from growing. */
  List<Refusal> obstaclesToGrowth() {
    WantedVolume wanted = volumes.wanted();
    if (wanted.storageClass().isPresent()) {
      return List.of(
          new Refusal(
              "A claim can't change its StorageClass",
              "The members can move onto new volumes, one after the other: " + anew));
    }
    List<Refusal> found = new ArrayList<>();
    for (JsonNode claim : volumes.ofPods()) {
      if (WantedVolume.requested(claim).compareTo(wanted.size()) > 0) {
        return List.of(
            new Refusal(
                "The claim %s has %s, and a claim can't shrink"
                    .formatted(Json.name(claim), WantedVolume.requested(claim)),
                "The members can move onto smaller volumes, one after the other: " + anew));
      }
      boolean grows = WantedVolume.requested(claim).compareTo(wanted.size()) < 0;
      if (grows && found.isEmpty() && !mayGrow(claim)) {
        found.add(
            VolumeGrowth.impossible(
                ClaimClasses.of(claim).filter(name -> !name.isEmpty()).orElse("(none)"), anew));
      }
    }
    return List.copyOf(found);
  }

  private boolean mayGrow(JsonNode claim) {
    return ClaimClasses.of(claim)
        .filter(name -> !name.isEmpty())
        .flatMap(storageClass)
        .filter(found -> Fields.flag(found, "allowVolumeExpansion"))
        .isPresent();
  }

  /**
   * What keeps the members from moving onto new volumes.
   *
   * @param data what the primary has; empty if it does not tell
   */
  List<Refusal> obstaclesToRenewal(PodTemplate template, Optional<StoredData> data) {
    List<Refusal> found = new ArrayList<>();
    volumes
        .wanted()
        .storageClass()
        .filter(name -> storageClass.apply(name).isEmpty())
        .map(
            name ->
                new Refusal(
                    "There is no StorageClass " + name, "List them: kubectl get storageclass"))
        .ifPresent(found::add);
    if (Fields.objects(volumes.set().statefulSet(), "spec", "volumeClaimTemplates").size() > 1) {
      found.add(
          new Refusal(
              "Each member has several volumes, and would come back with a part of its data",
              "Only growing is possible here, where the StorageClass allows it"));
    }
    members().ifPresent(found::add);
    OldRollOutChecks.obstacles(volumes.set(), template).stream()
        .map(why -> new Refusal("The members can't be replaced safely", why))
        .forEach(found::add);
    data.map(InitialSync::new).stream()
        .flatMap(sync -> sync.obstacles(volumes.wanted().size()).stream())
        .map(why -> new Refusal("A member can't copy its data onto a new volume", why))
        .forEach(found::add);
    return List.copyOf(found);
  }

  private Optional<Refusal> members() {
    List<Member> members =
        volumes.set().primary().map(Mongod.InSet::config).map(it -> it.members()).orElse(List.of());
    if (members.isEmpty()) {
      return Optional.empty(); // the plan waits for a primary
    }
    Optional<Member> arbiter = members.stream().filter(Member::arbiterOnly).findFirst();
    if (arbiter.isPresent()) {
      return Optional.of(
          new Refusal(
              "%s is an arbiter, and the set needs its vote all the time"
                  .formatted(arbiter.get().host()),
              "Replace it by a member with data first"));
    }
    Optional<String> unknown =
        volumes.renewing().stream()
            .map(Resize.Volume::ordinal)
            .filter(ordinal -> volumes.member(ordinal).isEmpty())
            .map(volumes::pod)
            .findFirst();
    if (unknown.isPresent()) {
      return Optional.of(
          new Refusal(
              "The replica set's config does not name " + unknown.get(),
              "Wait until the sidecars have given all members the names of their pods: setkeeper explain"));
    }
    return new Votes(volumes).obstacle();
  }
}
