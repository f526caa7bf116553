package io.setkeeper.glusterfs.provisioner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.setkeeper.glusterfs.provisioner.TaskRunner.SigningKeys;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key of a StorageClass that names a Secret. */
class SigningKeysTest {
  private static final String TYPE = "kubernetes.io/glusterfs";

  private final FakeApi api;
  private final KubernetesClient client;

  SigningKeysTest(@TempDir Path directory) throws IOException {
    api = new FakeApi();
    Config config = Config.fromKubeconfig(Files.readString(api.kubeconfig(directory)));
    client = new KubernetesClientBuilder().withConfig(config).build();
  }

  @AfterEach
  void close() {
    client.close();
    api.close();
  }

  @Test
  void theEntryKeyWinsOverOtherEntries() throws VolumeFailure {
    secret(TYPE, "{\"a\": \"b25l\", \"key\": \"dHdv\"}");

    assertThat(find()).contains(new ServiceAuth.Key("admin", "two"));
  }

  @Test
  void theOnlyEntryMayHaveAnyName() throws VolumeFailure {
    secret(TYPE, "{\"password\": \"b25l\"}");

    assertThat(find()).contains(new ServiceAuth.Key("admin", "one"));
  }

  @Test
  void aSecretOfAnotherTypeIsNotUsed() {
    secret("Opaque", "{\"key\": \"b25l\"}");

    assertThatThrownBy(this::find)
        .isInstanceOf(VolumeFailure.class)
        .hasMessageContainingAll("storage/heketi has the type Opaque", "--type=" + TYPE);
  }

  @Test
  void anEmptySecretIsNamed() {
    secret(TYPE, "{}");

    assertThatThrownBy(this::find)
        .isInstanceOf(VolumeFailure.class)
        .hasMessage("Secret storage/heketi is empty: give it the entry 'key'");
  }

  @Test
  void aMissingSecretIsNamed() {
    assertThatThrownBy(this::find)
        .isInstanceOf(VolumeFailure.class)
        .hasMessageContainingAll("Secret storage/heketi", "does not exist");
  }

  private void secret(String type, String data) {
    api.with(
        "GET /api/v1/namespaces/storage/secrets/heketi",
        """
        {"apiVersion": "v1", "kind": "Secret", "type": "%s", "data": %s}
        """
            .formatted(type, data));
  }

  private Optional<ServiceAuth.Key> find() throws VolumeFailure {
    return new SigningKeys(client).find(new ServiceAuth.InSecret("admin", "storage", "heketi"));
  }
}
