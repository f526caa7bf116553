package io.setkeeper.operations.security.rotate;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The pods of others that use an entry of a set's Secret. Pure.
 *
 * @param pods all pods of the namespace
 * @param cluster the sharded cluster whose pods all take part, if the set is in one
 */
public record SecretConsumers(
    MongoSet set, List<? extends JsonNode> pods, Optional<ShardedCluster> cluster) {
  SecretConsumers(MongoSet set, List<? extends JsonNode> pods) {
    this(set, pods, Optional.empty());
  }

  /** The names of the pods that get the entry as a file or a variable. */
  List<String> of(SecretEntry entry) {
    return others().filter(pod -> uses(pod, entry)).map(Json::name).toList();
  }

  /** The names of those that use it as their key file: other mongods, or a mongos. */
  List<String> asKeyFile(SecretEntry entry) {
    return withOption(entry, "--keyFile").toList();
  }

  /** The names of those that use it for their own TLS: other mongods, or a mongos. */
  public List<String> asCertificate(SecretEntry entry) {
    return Stream.of("--tlsCertificateKeyFile", "--sslPEMKeyFile")
        .flatMap(option -> withOption(entry, option))
        .toList();
  }

  private Stream<String> withOption(SecretEntry entry, String option) {
    return others()
        .filter(pod -> uses(pod, entry) && Json.at(pod, "spec").toString().contains(option))
        .map(Json::name);
  }

  private Stream<? extends JsonNode> others() {
    List<MongoSet> own =
        cluster
            .map(it -> it.parts().stream().map(ShardedCluster.Part::set).toList())
            .orElse(List.of(set));
    return pods.stream().filter(pod -> own.stream().noneMatch(it -> it.owns(Json.name(pod))));
  }

  private static boolean uses(JsonNode pod, SecretEntry entry) {
    return new PodReferences(pod.path("spec")).contains(entry);
  }
}
