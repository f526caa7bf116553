package io.setkeeper.authoring.checklist;

import io.setkeeper.authoring.create.Platform;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.Plural;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.DeclaredMember;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.pod.SpreadRules;
import io.setkeeper.manifests.template.ImageName;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.manifests.template.MongodSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The items of the checklist about members and nodes. Pure. */
record AvailabilityItems(DeclaredDeployment of, DeclaredSet set) {
  Verdict members() {
    boolean isRouter = set.is(ClusterRole.ROUTER);
    long count =
        DeclaredMember.allOf(set.item().tree()).stream().filter(DeclaredMember::isCurrent).count();
    long least = isRouter ? 2 : 3;
    String found = Plural.of(count, isRouter ? "router" : "data-bearing member");
    if (count >= least) {
      return Verdict.met(found);
    }
    long replicas = set.replicas() + least - count;
    return Verdict.unmet(
        found + ", so the loss of a pod can stop the writes",
        of.isApplied(set)
            ? of.commands().operation("scale", set, "--replicas " + replicas)
            : "Set replicas to %d in %s".formatted(replicas, set.item().file()));
  }

  Verdict spreading() {
    Optional<Nodes> known = of.nodes(set);
    if (known.isEmpty()) {
      return Verdict.NO_NODES;
    }
    Nodes nodes = known.get();
    SpreadRules rules = new SpreadRules(set.item().tree());
    String add = "Unless an autoscaler does, add such nodes";
    if (rules.shortage(nodes.all()).isPresent()) {
      return Verdict.unmet(
              rules.shortage(nodes.all()).orElseThrow(),
              add + ". Or let the pods share them:",
              of.commands().edit("--spread preferred", "zones.spread=preferred"))
          .as(CheckCode.SPREADING);
    }
    if (nodes.all().size() < set.replicas()) {
      return Verdict.unmet("%d pods have only %s".formatted(set.replicas(), nodes), add);
    }
    if (rules.isRequired()) {
      return Verdict.met("required");
    }
    if (Json.has(
        set.pod(),
        "affinity",
        "podAntiAffinity",
        "requiredDuringSchedulingIgnoredDuringExecution")) {
      return Verdict.met("required by your own rule");
    }
    return preferredSpreading(nodes);
  }

  /** Running members must be spread first, because their volumes can't follow a rollout. */
  private Verdict preferredSpreading(Nodes nodes) {
    List<String> used =
        of.pods(set).stream()
            .map(it -> Json.text(it, "spec", "nodeName"))
            .filter(it -> !it.isEmpty())
            .toList();
    long zones =
        new Nodes(nodes.all().stream().filter(it -> used.contains(Json.name(it))).toList()).zones();
    boolean hasZones = nodes.zones() >= Nodes.ZONES;
    boolean isCrowded =
        !set.is(ClusterRole.ROUTER)
            && (Set.copyOf(used).size() < used.size()
                || (hasZones && zones < Math.min(Nodes.ZONES, used.size())));
    List<String> remedy = new ArrayList<>();
    if (isCrowded) {
      remedy.add("setkeeper spread " + of.commands().arguments());
    }
    if (hasZones) {
      remedy.add(of.commands().edit("--spread required", "zones.spread=required"));
    }
    return remedy.isEmpty()
        ? Verdict.met("preferred, with " + nodes)
        : Verdict.unmet(
            isCrowded
                ? "members share a node or zone"
                : "only preferred, although there are " + nodes,
            String.join("\n", remedy));
  }

  Verdict zones() {
    return of.nodes(set)
        .map(it ->
            it.zones() >= Nodes.ZONES
                ? Verdict.met(it.toString())
                : Verdict.unmet(
                    it + ", so the loss of a zone can stop the writes",
                    "Add nodes in three zones, with the label " + WellKnownKeys.ZONE))
        .orElse(Verdict.NO_NODES);
  }

  Verdict budget() {
    List<String> budgets =
        of.objects("PodDisruptionBudget")
            .filter(it -> PodSelector.matches(Json.at(it, "spec", "selector"), set.labels()))
            .map(Json::name)
            .toList();
    return switch (budgets.size()) {
      case 0 ->
          Verdict.unmet(
              "a drain can evict a majority", of.commands().edit("", "disruptionBudget=true"));
      case 1 -> Verdict.met("");
      default ->
          of.reported(set, CheckCode.TWO_BUDGETS)
              .orElse(
                  Verdict.unmet(
                      "%s select the same pods, so none can be evicted"
                          .formatted(String.join(" and ", budgets)),
                      "Delete all but one of them"));
    };
  }

  Verdict resources() {
    boolean hasLimit = Json.has(set.mongod().tree(), "resources", "limits", "memory");
    boolean hasCpu = Requests.of(set.mongod()).cpu() > 0;
    if (!hasLimit || !hasCpu) {
      // Only the owner knows how much memory mongod needs, and a lower limit would kill it.
      String options = ((hasCpu ? "" : "--cpu 500m") + (hasLimit ? "" : " --memory SIZE")).strip();
      return Verdict.unmet(
          "container %s lacks a CPU request or a memory limit".formatted(set.mongod().name()),
          set.is(ClusterRole.ROUTER)
              ? "Set its resources in " + set.item().file()
              : of.commands().edit(options, "mongod.resources"));
    }
    return set.template().allContainers().stream()
        .filter(it -> it.isNativeSidecar() || set.template().containers().contains(it))
        .filter(it -> Requests.of(it).cpu() == 0 || Requests.of(it).memory() == 0)
        .findFirst()
        .map(it ->
            Verdict.unmet(
                "container %s lacks a CPU or memory request".formatted(it.name()),
                "Set its resources.requests: docs/deploy/create.md#resources"))
        .orElse(Verdict.met(""));
  }

  Verdict version() {
    String image = set.mongod().image();
    return of.reported(set, CheckCode.UNSAFE_VERSION, CheckCode.MONGODB_VERSION)
        .orElseGet(() ->
            ImageVersion.withPatch(image).isPresent() || ImageName.isPinned(image)
                ? Verdict.met(image)
                : Verdict.unmet(
                    image + " names no patch version, so the members may get different ones",
                    "Write the version that runs into the image's tag"));
  }

  Verdict kernel() {
    if (!Platform.dependsOnKernel(set.mongod().image())) {
      return Verdict.met("only MongoDB 8.0 and later depend on it");
    }
    String setting = MongodSpec.TUNABLES + "=" + Platform.KERNEL_WORKAROUND;
    if (set.mongod()
        .variable(MongodSpec.TUNABLES)
        .orElse("")
        .contains(Platform.KERNEL_WORKAROUND)) {
      return Verdict.met("mongod has " + setting);
    }
    return of.nodes(set)
        .map(Nodes::kernels)
        .map(kernels ->
            kernels
                .refused()
                .or(kernels::later)
                .map(it ->
                    Verdict.unmet(
                        "MongoDB 8.0 and later may refuse to start on Linux " + it,
                        of.commands().edit("--mongod-env " + setting, "mongod.env: " + setting)))
                .orElse(Verdict.met("before 6.19")))
        .orElse(Verdict.NO_NODES);
  }
}
