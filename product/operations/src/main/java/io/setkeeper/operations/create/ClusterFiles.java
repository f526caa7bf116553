package io.setkeeper.operations.create;

import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.sharding.PartFile;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The files of a new sharded cluster. Its parts are derived from the replica set of the same
 * request.
 */
final class ClusterFiles {
  private ClusterFiles() {}

  /**
   * Makes a file for each part.
   *
   * @param model the files of the replica set. Its Secrets and its certificate become the cluster's
   */
  static SetFiles of(NewSet set, NewSet.Sharding sharding, SetFiles model) {
    JsonNode statefulSet =
        bundle(set, model.manifests().stream()).sets().findFirst().orElseThrow().item().tree();
    ClusterParts parts =
        new ClusterParts(set.namespace(), set.name(), statefulSet, ConfigMaps.NONE);
    int members = set.members().replicas();
    ObjectNode config = parts.configServersWithUsers(members);
    List<Source> files =
        Stream.concat(
                model.manifests().stream().filter(it -> it.name().equals(SetFiles.CERTIFICATES)),
                Stream.concat(
                        Stream.of(config, parts.routers(config, sharding.routers())),
                        IntStream.range(0, sharding.shards())
                            .mapToObj(number -> parts.shard(number, members)))
                    .map(
                        it ->
                            PartFile.of(
                                    it, set.options().kubernetes(), set.options().network().ports())
                                .source()))
            .toList();
    Bundle all =
        bundle(
            set,
            Stream.concat(files.stream(), Stream.of(new Source("secrets.yaml", model.secrets()))));
    return new SetFiles(
        files, model.secrets(), Checks.run(Scope.ofFiles(all, set.options().kubernetes())));
  }

  private static Bundle bundle(NewSet set, Stream<Source> files) {
    return new Bundle(
        files.map(it -> ParsedFile.of(it.name(), it.text())).toList(), set.namespace());
  }
}
