package io.setkeeper.operations.storage.replace;

import io.setkeeper.core.quorum.NodeFailure;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.kubernetes.Placements;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.StatusConditions;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.problem.PodVolumes;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The reader of a member's PVCs, node and volumes. Many accounts may not read the last two, because
 * they belong to no namespace. Then the pod's own status tells about its node, and the volumes are
 * unknown.
 */
public record MemberReader(Kube kube, String namespace) {
  public MemberObjects read(ObservedSet set, int ordinal) {
    MemberObjects bare = new MemberObjects(set, ordinal, List.of(), false);
    List<JsonNode> pvcs =
        set.view().claimTemplates().stream()
            .map(template -> Json.name(template) + "-" + bare.name())
            .map(name -> Ref.to(Kind.PERSISTENT_VOLUME_CLAIM, namespace, name))
            .<JsonNode>flatMap(ref -> kube.find(ref).stream())
            .toList();
    boolean isSilent =
        bare.node()
            .flatMap(
                node -> ask(Kind.NODE, node, it -> it.map(MemberReader::isSilent).orElse(true)))
            .orElseGet(() -> bare.pod().filter(MemberReader::isUnreported).isPresent());
    return new MemberObjects(set, ordinal, pvcs, isSilent);
  }

  private static boolean isUnreported(JsonNode pod) {
    return Placements.of(new PodObject(pod)).unreportedSince().isPresent();
  }

  private static boolean isSilent(JsonNode node) {
    return StatusConditions.has(node, "Ready", "Unknown");
  }

  /** Whether another node can mount all of the member's volumes; empty if that is not known. */
  public Optional<Boolean> canFollow(MemberObjects member) {
    for (JsonNode pvc : member.pvcs()) {
      String volume = Json.text(pvc, "spec", "volumeName");
      Optional<Boolean> can =
          volume.isEmpty() || Json.terminating(pvc)
              ? Optional.of(false)
              : ask(Kind.PERSISTENT_VOLUME, volume, MemberReader::canFollow).flatMap(it -> it);
      if (!can.orElse(false)) {
        return can;
      }
    }
    return Optional.of(!member.pvcs().isEmpty());
  }

  private static Optional<Boolean> canFollow(Optional<ObjectNode> volume) {
    return switch (volume.map(PodVolumes::kindOf).orElse(NodeFailure.Volume.LOCAL)) {
      case LOCAL -> Optional.of(false);
      case NETWORK -> Optional.of(true);
      case UNKNOWN -> Optional.empty();
    };
  }

  /** A StorageClass of the claim templates that is known not to exist. */
  Optional<String> missingClass(MemberObjects member) {
    return member.set().view().claimTemplates().stream()
        .flatMap(template -> PvcStorageClasses.of(template).stream())
        .filter(name ->
            !name.isEmpty() && ask(Kind.STORAGE_CLASS, name, Optional::isEmpty).orElse(false))
        .findFirst();
  }

  private <T> Optional<T> ask(Kind kind, String name, Function<Optional<ObjectNode>, T> question) {
    return Kube.ifAllowed(() -> question.apply(kube.find(Ref.to(kind, "", name))));
  }
}
