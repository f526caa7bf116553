package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.testkit.FakeApi;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;

/** A program that watches and reads a set as the sidecar does, and prints what it has found. */
final class ReadingProgram {
  static final SetScope SCOPE =
      new SetScope("default", "mongo", Map.of("role", "mongo"), "mongo", "cluster.local", 27017);

  private ReadingProgram() {}

  /** Takes the port of a {@link CrowdedApi}. */
  public static void main(String[] arguments) throws InterruptedException {
    Semaphore changes = new Semaphore(0);
    try (KubernetesClient client = client(Integer.parseInt(arguments[0]), Duration.ofMinutes(1));
        InformerCache cluster = new InformerCache(client, SCOPE, changes::release)) {
      while (cluster.cached().pods().stream().noneMatch(pod -> pod.name().equals("mongo-2"))) {
        changes.acquire();
      }
      ClusterView fresh = cluster.fresh();
      System.out.println("watched " + cluster.cached().pods().stream().map(Pod::name).toList());
      System.out.println("listed " + fresh.pods().stream().map(Pod::name).toList());
      System.out.println("claims " + fresh.pvcs().stream().map(Pvc::name).toList());
    }
    System.exit(0);
  }

  /** A client like the sidecar's, but without retries. */
  static KubernetesClient client(FakeApi api) {
    return client(api.port(), Duration.ofMinutes(1));
  }

  static KubernetesClient client(int port, Duration timeout) {
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("http://localhost:" + port)
            .withRequestTimeout((int) timeout.toMillis())
            .withRequestRetryBackoffLimit(0)
            .build();
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withKubernetesSerialization(InCluster.untyped())
        .build();
  }
}
