package io.setkeeper.authoring.create;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Plural;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.CloudIdentity;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What {@code add shard} tells its user. Pure.
 *
 * @param running the place of the cluster; empty if only its files were read
 */
public record ShardSteps(
    ShardedCluster cluster, NewShardManifest shard, Path file, Optional<RuntimeTarget> running) {
  public String text() {
    return Stream.of(
            "Wrote %s: the shard %s with %s, set up like %s."
                .formatted(
                    file,
                    shard.set().name(),
                    Plural.of(shard.set().replicas(), "member"),
                    shard.model()),
            remnants(),
            ports(),
            certificate(),
            identity(),
            directClients(),
            "Apply it. The shard joins when it is healthy, and the balancer then moves data to it:\n  %s\n  %s"
                .formatted(
                    kubectl("apply -f " + ShellWord.of(file.toString())), setkeeper("status")))
        .filter(it -> !it.isEmpty())
        .collect(Collectors.joining("\n\n", "", "\n"));
  }

  private String remnants() {
    return running.isPresent()
        ? ""
        : "A shard needs new volumes. If this lists any PVCs of an earlier shard, choose"
            + " another --number:\n  "
            + kubectl(
                "get pvc -n %s -l app.kubernetes.io/instance=%s"
                    .formatted(cluster.namespace(), shard.set().name()));
  }

  private String ports() {
    return shard.hasModelsPorts()
        ? ""
        : "The NetworkPolicy %s %s, so the new one has only the ports of mongod and the sidecar.\nAdd any others to the file, such as an exporter's or a mesh's."
            .formatted(
                shard.model(),
                running.isPresent() ? "is missing, or you may not get it" : "is not in the files");
  }

  private String identity() {
    return shard
        .newIdentity()
        .map(account ->
            "The shard has no backups until their cloud identity trusts the ServiceAccount %s in the namespaces %s and %s:\n  docs/backup/cloud-identity.md#add-a-shard"
                .formatted(
                    account,
                    cluster.namespace(),
                    CloudIdentity.restoreNamespace(cluster.namespace())))
        .orElse("");
  }

  private String certificate() {
    String name =
        SetNames.wildcard(shard.set().service(), cluster.namespace(), shard.set().domain());
    String lack = "The cluster's certificate lacks the name %s. ".formatted(name);
    String rotate = setkeeper("rotate certificates");
    return switch (shard.certificate()) {
      case ShardCertificate.Covered _ -> "";
      case ShardCertificate.Unknown _ ->
          ("The cluster's certificate needs the name %s, and can't be read here.\nA certificate"
                  + " from Setkeeper covers %d more shards than the cluster had when it was issued.")
              .formatted(name, SetNames.SPARE_SHARDS);
      case ShardCertificate.OfOwnCa _ ->
          lack
              + "First renew it%s:\n  %s"
                  .formatted(
                      running.isPresent()
                          ? ""
                          : ", unless you have renewed it since these files were written",
                      rotate);
      case ShardCertificate.OfAnother _ ->
          lack + "First get one with that name, too:\n  %s --certificate FILE".formatted(rotate);
      case ShardCertificate.OfCertManager(String certificate, Optional<String> manifest) ->
          lack
              + "First add it, also to dnsNames in %s:\n  %s"
                  .formatted(manifest.orElse("your manifest"), kubectl(patch(certificate, name)));
    };
  }

  private String patch(String certificate, String name) {
    JsonNode patch =
        Json.array()
            .add(Json.object().put("op", "add").put("path", "/spec/dnsNames/-").put("value", name));
    return "patch certificate %s -n %s --type json -p %s"
        .formatted(ShellWord.of(certificate), cluster.namespace(), ShellWord.of(patch.toString()));
  }

  private String directClients() {
    return cluster.parts().stream()
            .anyMatch(
                it -> Meta.annotation(it.statefulSet(), Annotations.DIRECT_CLIENTS).equals("true"))
        ? "No second shard joins until all clients use the routers, and you have run:\n  %s --finish"
            .formatted(setkeeper("shard"))
        : "";
  }

  private String kubectl(String words) {
    return "kubectl " + words + running.map(RuntimeTarget::kubectlOptions).orElse("");
  }

  private String setkeeper(String subcommand) {
    return "setkeeper %s %s%s"
        .formatted(
            subcommand,
            cluster.name(),
            running
                .map(it -> it.options(cluster.namespace()))
                .orElse(" -n %s --context CONTEXT".formatted(cluster.namespace())));
  }
}
