package io.setkeeper.server.up;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The StatefulSets that a sandbox has already, which {@code up} starts if it is given no files. */
final class ExistingSets {
  private ExistingSets() {}

  /**
   * The StatefulSets, after the ConfigMaps that may have their options. The oldest is last, so that
   * a command gets the connection string of an original, and not that of its restored set.
   */
  static List<Manifest> in(Kube kube) {
    List<Manifest> sets =
        kube.list(Kind.STATEFUL_SET, "").stream()
            .filter(it -> !Json.has(it, "metadata", "deletionTimestamp"))
            .sorted(Comparator.comparing(Meta::created).reversed())
            .map(it -> manifest(Kind.STATEFUL_SET, it))
            .toList();
    Stream<Manifest> configMaps =
        sets.stream()
            .flatMap(ExistingSets::configMaps)
            .distinct()
            .flatMap(ref -> kube.find(ref).stream())
            .map(it -> manifest(Kind.CONFIG_MAP, it));
    return Stream.concat(configMaps, sets.stream()).toList();
  }

  private static Stream<Ref> configMaps(Manifest set) {
    return new PodReferences(PodTemplate.of(set.object()).spec())
        .all()
        .filter(it -> it.kind().equals(Kind.CONFIG_MAP))
        .filter(it -> !it.name().equals(DeclaredSet.recordName(set.ref().name())))
        .map(it -> Ref.to(Kind.CONFIG_MAP, set.ref().namespace(), it.name()));
  }

  private static Manifest manifest(Kind kind, JsonNode object) {
    return new Manifest(
        "the sandbox",
        Ref.to(kind, Json.namespace(object), Json.name(object)),
        (ObjectNode) object);
  }
}
