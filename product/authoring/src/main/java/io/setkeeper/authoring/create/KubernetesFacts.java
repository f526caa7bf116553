package io.setkeeper.authoring.create;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.KubernetesVersion;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.ClusterNetwork;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import java.util.List;
import java.util.Optional;

/**
 * The facts about a cluster that {@code modernize} needs: its Kubernetes version, its default
 * namespace and its network.
 *
 * @param namespace the context's namespace
 * @param ipv6 whether IPv6 is its first or only address family
 */
public record KubernetesFacts(KubernetesVersion version, String namespace, boolean ipv6) {

  /**
   * Reads the facts from a cluster.
   *
   * @param storageClass a StorageClass that must exist
   * @throws CommandException if the API server does not answer, or if there is no such class
   */
  public static KubernetesFacts ask(KubeContext cluster, Optional<String> storageClass) {
    try (Kube kube = cluster.open()) {
      KubernetesVersion version = KubernetesVersion.parse(kube.version());
      storageClass.ifPresent(name -> check(kube, name, cluster.name()));
      return new KubernetesFacts(
          version, cluster.namespace(), new ClusterNetwork(kube).beginsWithIpv6());
    } catch (ApiException e) {
      throw new CommandException(
          "Context %s, %s, does not report its version: %s"
              .formatted(cluster.name(), cluster.server(), e.getMessage()),
          "Set it: --kubernetes VERSION");
    }
  }

  private static void check(Kube kube, String name, String context) {
    try {
      List<String> there = kube.list(Kind.STORAGE_CLASS, "").stream().map(Json::name).toList();
      if (!there.contains(name)) {
        throw new CommandException(
            "There is no StorageClass %s in context %s".formatted(name, context),
            "There are: " + String.join(", ", there));
      }
    } catch (ApiException e) {
      // An account that may not list StorageClasses may still use one.
    }
  }
}
