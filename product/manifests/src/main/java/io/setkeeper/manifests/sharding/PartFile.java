package io.setkeeper.manifests.sharding;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.desired.DesiredObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.KubernetesVersion;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.NetworkSettings;
import io.setkeeper.manifests.model.Spreading;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.modernize.ExplanatoryComments;
import io.setkeeper.manifests.modernize.Modernizer;
import io.setkeeper.manifests.modernize.Result;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.rule.Rule;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A StatefulSet of {@link ClusterParts} with the objects that {@code modernize} would put around
 * it: Service, permissions, budget and NetworkPolicy. It has no password and no key.
 *
 * @param name the file's name, such as {@code shop-config.yaml}
 * @param text the objects in the order of their creation; the StatefulSet is the last
 */
public record PartFile(String name, String text) {
  /** The file for any version of Kubernetes from 1.21 on. */
  public static PartFile of(JsonNode statefulSet) {
    return of(statefulSet, Optional.empty(), NetworkSettings.NONE, Optional.empty());
  }

  /**
   * The file for a version of Kubernetes.
   *
   * @param network further ports that the NetworkPolicy allows, and the external access to routers
   * @param spread if empty, the part keeps the rules of its model
   */
  public static PartFile of(
      JsonNode statefulSet,
      Optional<KubernetesVersion> kubernetes,
      NetworkSettings network,
      Optional<Spreading> spread) {
    StatefulSetObject part = new StatefulSetObject(statefulSet);
    PodTemplate pod = part.template(ConfigMaps.NONE);
    ModernizeOptions options =
        ModernizeOptions.unchanged(Json.namespace(statefulSet))
            .withSnapshotClass(pod.backup().flatMap(it -> it.variable(SnapshotObjects.CLASS)))
            .withKubernetes(kubernetes)
            .withNetwork(new NetworkSettings(false, false, network.ports()))
            .withSpread(spread);
    if (pod.router().isPresent()) {
      options =
          options.withNetwork(
              options.network().withExternal(network.external(), network.externalType()));
    }
    String name = part.name() + ".yaml";
    String base =
        "---\n# Gives each pod its stable name.\n%s\n---\n# %s\n%s\n"
            .formatted(
                Yaml.block(DesiredObjects.of(statefulSet, ConfigMaps.NONE).governingService()),
                purpose(pod.role().orElseThrow()),
                Yaml.block(statefulSet));
    Result result = Modernizer.applyOnly(Rule.AROUND_A_PART, new Source(name, base), options);
    ExplanatoryComments comments = new ExplanatoryComments(result.changes());
    boolean hasAccount = pod.spec().has("serviceAccountName");
    return new PartFile(
        name,
        ParsedFile.of(name, result.files().getFirst().text()).objects().stream()
            .filter(it -> !(hasAccount && it.kind().equals("ServiceAccount")))
            .map(pod.router().isPresent() ? comments::ofRouters : comments::ofClusterSet)
            .collect(Collectors.joining("---\n")));
  }

  private static String purpose(ClusterRole role) {
    return switch (role) {
      case CONFIG ->
          "The config servers. The sidecar of their primary also adds and removes the shards.";
      case SHARD -> "A shard. Before you delete it, move its data away: setkeeper drain shard.";
      case ROUTER -> "The routers. Clients connect to these pods, and name each of them.";
    };
  }

  /** The objects, as new trees. */
  public List<ObjectNode> objects() {
    return ParsedFile.of(name, text).trees().stream()
        .map(it -> (ObjectNode) it.deepCopy())
        .toList();
  }

  public Source source() {
    return new Source(name, text);
  }
}
