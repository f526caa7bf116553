package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.setkeeper.core.state.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import tools.jackson.databind.json.JsonMapper;

/** The API server's client for a container in a pod. It needs only the service account's files. */
public final class InCluster {
  /** The time limit of a request, including its connection. */
  public static final Duration REQUEST = Duration.ofSeconds(5);

  private InCluster() {}

  /**
   * Creates a client of the API server.
   *
   * @param serviceAccount the directory with {@code token} and {@code ca.crt}; the token is read
   *     again for every request, because Kubernetes renews it
   */
  public static KubernetesClient client(Path serviceAccount, String host, int port) {
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("https://" + new HostPort(host, port))
            .withCaCertFile(serviceAccount.resolve("ca.crt").toString())
            .withOauthTokenProvider(() -> read(serviceAccount.resolve("token")))
            .withRequestTimeout((int) REQUEST.toMillis())
            .withConnectionTimeout((int) REQUEST.toMillis())
            .withRequestRetryBackoffLimit(0)
            .build();
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withTaskExecutor(Executors.newVirtualThreadPerTaskExecutor())
        .withKubernetesSerialization(untyped())
        .build();
  }

  /**
   * Reads the objects of a watch as the untyped objects that were requested. By default, fabric8
   * first reads every event as its typed model. That loads a thousand classes with their reflection
   * data, which cost the sidecar 25 MiB. Status stays typed, because a watch reports its errors
   * with it.
   */
  static KubernetesSerialization untyped() {
    KubernetesSerialization untyped =
        new KubernetesSerialization(JsonMapper.builderWithJackson2Defaults().build(), false);
    untyped.registerKubernetesResource("v1", "Status", Status.class);
    return untyped;
  }

  private static String read(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new UncheckedIOException("the ServiceAccount's token can't be read: " + file, e);
    }
  }
}
