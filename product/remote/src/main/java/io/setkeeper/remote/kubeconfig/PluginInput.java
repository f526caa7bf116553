package io.setkeeper.remote.kubeconfig;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.Optional;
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
    Section entry = context.cluster();
    ObjectNode cluster = Json.object().put("server", context.server().toString());
    context.tlsServerName().ifPresent(name -> cluster.put("tls-server-name", name));
    if (context.isInsecure()) {
      cluster.put("insecure-skip-tls-verify", true);
    }
    authority(context).ifPresent(data -> cluster.put("certificate-authority-data", data));
    entry
        .text("proxy-url")
        .or(() -> context.proxy(environment).map(Object::toString))
        .ifPresent(url -> cluster.put("proxy-url", url));
    entry
        .named("extensions", SETTINGS)
        .flatMap(named -> named.section("extension"))
        .ifPresent(settings -> cluster.set("config", settings.tree()));
    return cluster;
  }

  /** The CA certificate in base64, whether it is in the kubeconfig or in a file of its own. */
  private static Optional<String> authority(KubeconfigContext context) {
    Section entry = context.cluster();
    return entry
        .text("certificate-authority-data")
        .or(
            () ->
                entry
                    .path("certificate-authority")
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
