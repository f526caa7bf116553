package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.TestSet;

/**
 * A client with a token like a sidecar's: of the pod's ServiceAccount, and bound to that pod. Its
 * requests are dry runs, and return {@link #ADMITTED} or the API server's refusal.
 */
record SidecarToken(KubernetesClient client, Pod pod) implements AutoCloseable {
  static final String ADMITTED = "admitted";

  static SidecarToken of(TestSet set, String name) {
    Pod pod = set.pod(name);
    String token =
        set.client()
            .serviceAccounts()
            .inNamespace(set.namespace())
            .withName(pod.getSpec().getServiceAccountName())
            .tokenRequest(
                new TokenRequestBuilder()
                    .withNewSpec()
                    .withNewBoundObjectRef("v1", "Pod", name, pod.getMetadata().getUid())
                    .endSpec()
                    .build())
            .getStatus()
            .getToken();
    Config administrator = set.client().getConfiguration();
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl(administrator.getMasterUrl())
            .withCaCertData(administrator.getCaCertData())
            .withCaCertFile(administrator.getCaCertFile())
            .withNamespace(set.namespace())
            .withOauthToken(token)
            .build();
    return new SidecarToken(new KubernetesClientBuilder().withConfig(config).build(), pod);
  }

  /** Sends a strategic merge patch for a pod. Single quotes stand for double ones. */
  String patch(String name, String json) {
    return answer(() -> client.pods().withName(name).dryRun().patch(json.replace('\'', '"')));
  }

  String create(HasMetadata object) {
    return answer(() -> client.resource(object).dryRun().create());
  }

  /** The least pod that saves a VolumeSnapshot of this member. */
  PodBuilder snapshotPod() {
    String member = pod.getMetadata().getName();
    String set = member.substring(0, member.lastIndexOf('-'));
    Container backup = Containers.named(pod.getSpec(), "backup");
    return new PodBuilder()
        .withNewMetadata()
        .withName(set + "-snapshot")
        .addToLabels("setkeeper.io/snapshot-of", set)
        .addNewOwnerReference()
        .withApiVersion("v1")
        .withKind("Pod")
        .withName(member)
        .withUid(pod.getMetadata().getUid())
        .endOwnerReference()
        .endMetadata()
        .withNewSpec()
        .withServiceAccountName(pod.getSpec().getServiceAccountName())
        .withAutomountServiceAccountToken(false)
        .withSchedulerName(pod.getSpec().getSchedulerName())
        .withEnableServiceLinks(pod.getSpec().getEnableServiceLinks())
        .withSecurityContext(pod.getSpec().getSecurityContext())
        .withContainers(backup.toBuilder().withVolumeMounts().withPorts().build())
        .endSpec();
  }

  private static String answer(Runnable request) {
    try {
      request.run();
      return ADMITTED;
    } catch (KubernetesClientException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
