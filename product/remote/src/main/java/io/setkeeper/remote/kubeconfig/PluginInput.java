package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The text of the variable {@code KUBERNETES_EXEC_INFO}, which tells a plugin what it is for. */
final class PluginInput {
  /** The cluster's extension with settings for plugins. */
  private static final String SETTINGS = "client.authentication.k8s.io/exec";

  private PluginInput() {}

  /**
   * The text.
   *
   * @param interactive whether the plugin has a terminal to ask the user
   * @param cluster whether the plugin wants to know the cluster
   */
  static String of(
      String apiVersion,
      boolean interactive,
      boolean cluster,
      KubeconfigContext context,
      Environment environment) {
    ObjectNode root = Json.object().put("kind", "ExecCredential").put("apiVersion", apiVersion);
    ObjectNode spec = root.putObject("spec").put("interactive", interactive);
    if (cluster) {
      spec.set("cluster", cluster(context, environment));
    }
    return root.toString();
  }

  private static ObjectNode cluster(KubeconfigContext context, Environment environment) {
    Cluster entry = context.cluster().entry();
    ObjectNode cluster = Json.object().put("server", context.server().toString());
    context.tlsServerName().ifPresent(name -> cluster.put("tls-server-name", name));
    if (context.isInsecure()) {
      cluster.put("insecure-skip-tls-verify", true);
    }
    authority(context).ifPresent(data -> cluster.put("certificate-authority-data", data));
    KubeconfigContext.text(entry.getProxyUrl())
        .or(() -> context.proxy(environment).map(Object::toString))
        .ifPresent(url -> cluster.put("proxy-url", url));
    Stream.ofNullable(entry.getExtensions())
        .flatMap(extensions -> extensions.stream())
        .filter(extension -> extension.getName().equals(SETTINGS))
        .map(extension -> Serialization.asJson(extension.getExtension()))
        .forEach(json -> cluster.set("config", Json.MAPPER.readValue(json, JsonNode.class)));
    return cluster;
  }

  /** The CA certificate in base64, whether it is in the kubeconfig or in a file of its own. */
  private static Optional<String> authority(KubeconfigContext context) {
    Cluster entry = context.cluster().entry();
    return KubeconfigContext.text(entry.getCertificateAuthorityData())
        .or(
            () ->
                KubeconfigContext.path(context.cluster(), entry.getCertificateAuthority())
                    .map(
                        file -> {
                          try {
                            return Base64.getEncoder().encodeToString(Files.readAllBytes(file));
                          } catch (IOException e) {
                            throw new Refusal(
                                "The CA certificate %s can't be read".formatted(file),
                                "Correct certificate-authority in " + context.cluster().file());
                          }
                        }));
  }
}
