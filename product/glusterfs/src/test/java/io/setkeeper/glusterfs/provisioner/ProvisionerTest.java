package io.setkeeper.glusterfs.provisioner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.setkeeper.glusterfs.provisioner.Provisioner.FormerPlugin;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The provisioner with an API server and a volume service of the test's own. */
class ProvisionerTest {
  private static final ConditionFactory WAIT = await().atMost(Duration.ofMinutes(5));

  private FakeApi api;
  private KubernetesClient client;
  private FakeVolumeService service;
  private Provisioner provisioner;
  private Thread loop;

  @BeforeEach
  void start() throws IOException {
    startOnKubernetes("26");
  }

  private void startOnKubernetes(String minor) throws IOException {
    api =
        FakeApi.withStore()
            .with("GET /version", "{\"major\": \"1\", \"minor\": \"%s\"}".formatted(minor));
    client =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(Config.empty())
                    .withMasterUrl("http://127.0.0.1:" + api.port())
                    .build())
            .build();
    service = new FakeVolumeService();
    create(Recipe.storageClass(service.address()));
    provisioner = new Provisioner(client, Set.of(FormerPlugin.NAME, "example.org/g"));
    loop = new Thread(this::provision);
  }

  private void provision() {
    try {
      provisioner.run();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @AfterEach
  void stop() throws InterruptedException {
    loop.interrupt();
    loop.join();
    provisioner.close();
    client.close();
    service.close();
    api.close();
  }

  @Test
  void theRecipesPvcGetsAVolumeThatTheNodeDriverCanMount() {
    loop.start();
    PersistentVolumeClaim pvc = create(Recipe.pvc());
    PersistentVolume volume = volumeOf(pvc);
    assertThat(volume.getSpec().getCsi().getDriver()).isEqualTo("glusterfs.setkeeper.io");
    assertThat(volume.getSpec().getCsi().getVolumeAttributes())
        .containsEntry("servers", "10.0.0.1,10.0.0.2")
        .containsEntry("volume", "pvc_default_data-mongo-0_" + pvc.getMetadata().getUid());
    assertThat(volume.getSpec().getMountOptions()).containsExactly("noatime");
    assertThat(volume.getSpec().getPersistentVolumeReclaimPolicy()).isEqualTo("Delete");
    assertThat(volume.getSpec().getCapacity()).isEqualTo(Sizes.of(100));
    assertThat(volume.getMetadata().getAnnotations())
        .containsEntry("pv.kubernetes.io/provisioned-by", "glusterfs.setkeeper.io")
        .containsEntry(
            "pv.beta.kubernetes.io/gid",
            service.volumes().values().iterator().next().path("gid").asString());
  }

  @Test
  void theReasonOfAFailureIsSaidOnceAndThePvcTriedAgain() {
    service.refuses("No space left on any machine");
    loop.start();
    PersistentVolumeClaim pvc = create(Recipe.pvc());
    WAIT.until(() -> service.requests().stream().filter("POST /volumes"::equals).count() > 1);
    assertThat(events())
        .singleElement()
        .satisfies(event -> {
          assertThat(event.getReason()).isEqualTo("ProvisioningFailed");
          assertThat(event.getMessage()).contains("No space left on any machine");
          assertThat(event.getInvolvedObject().getUid()).isEqualTo(pvc.getMetadata().getUid());
        });
    service.accepts();
    assertThat(volumeOf(pvc)).isNotNull();
  }

  @Test
  void aProvisionerThatWasRestartedMakesNoSecondVolume() throws VolumeFailure {
    PersistentVolumeClaim pvc = create(Recipe.pvc());
    Task task =
        ProvisioningRule.decide(
                Recipe.observed(List.of(pvc), List.of(), Recipe.storageClass(service.address())))
            .getFirst();
    TaskRunner runner =
        new TaskRunner(client, java.net.http.HttpClient.newHttpClient(), Duration.ofMinutes(5));
    runner.run(task);
    // As if the provisioner had ended after the service's answer.
    var _ = client.resource(volumeOf(pvc)).delete();
    WAIT.until(() -> client.persistentVolumes().list().getItems().isEmpty());
    loop.start();
    assertThat(volumeOf(pvc).getSpec().getCsi().getVolumeHandle())
        .isEqualTo(service.volumes().keySet().iterator().next());
    assertThat(service.volumes()).hasSize(1);
  }

  @Test
  void theDataOfADeletedPvcAreDeletedWithItsVolume() {
    loop.start();
    PersistentVolumeClaim pvc = create(Recipe.pvc());
    PersistentVolume volume = volumeOf(pvc);
    var _ = client.resource(pvc).delete();
    WAIT.until(() -> client.resource(pvc).get() == null);
    assertThat(service.volumes()).hasSize(1);
    setPhase(volume, "Released");
    WAIT.until(() -> client.persistentVolumes().list().getItems().isEmpty());
    assertThat(service.volumes()).isEmpty();
  }

  @Test
  void aBoundPvcThatAsksForMoreIsGrown() {
    loop.start();
    PersistentVolumeClaim pvc = create(Recipe.pvc());
    PersistentVolume volume = volumeOf(pvc);
    setPhase(volume, "Bound");
    var _ =
        client
            .resource(
                new PersistentVolumeClaimBuilder(pvc)
                    .editMetadata()
                    .withResourceVersion(null)
                    .endMetadata()
                    .editSpec()
                    .withVolumeName(volume.getMetadata().getName())
                    .withNewResources()
                    .withRequests(Sizes.of(150))
                    .endResources()
                    .endSpec()
                    .build())
            .update();
    var _ =
        client
            .persistentVolumeClaims()
            .inNamespace("default")
            .withName(pvc.getMetadata().getName())
            .editStatus(bound -> PersistentVolumes.withCapacity(bound, 100));
    WAIT.until(() -> Sizes.of(150).equals(client.resource(pvc).get().getStatus().getCapacity()));
    assertThat(service.volumes().values().iterator().next().path("size").asInt()).isEqualTo(150);
    assertThat(client.resource(volume).get().getSpec().getCapacity()).isEqualTo(Sizes.of(150));
  }

  @Test
  void beforeKubernetes126TheRecipesClassIsLeftToKubernetes() throws Exception {
    stop();
    startOnKubernetes("25");
    create(
        new StorageClassBuilder(Recipe.storageClass(service.address()))
            .editMetadata()
            .withName("own")
            .endMetadata()
            .withProvisioner("example.org/g")
            .build());
    create(Recipe.pvc("left", "1"));
    PersistentVolumeClaim served =
        create(
            new PersistentVolumeClaimBuilder(Recipe.pvc("served", "2"))
                .editMetadata()
                .addToAnnotations("volume.beta.kubernetes.io/storage-class", "own")
                .addToAnnotations("volume.kubernetes.io/storage-provisioner", "example.org/g")
                .endMetadata()
                .build());
    loop.start();
    assertThat(volumeOf(served)).isNotNull();
    assertThat(client.persistentVolumes().list().getItems()).hasSize(1);
  }

  @Test
  void theKeyInASecretSignsTheRequests() {
    create(
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace("storage")
            .withName("heketi")
            .endMetadata()
            .withType("kubernetes.io/glusterfs")
            .withData(Map.of("key", "c2VjcmV0"))
            .build());
    var _ =
        client
            .resource(
                new StorageClassBuilder(Recipe.storageClass(service.address()))
                    .addToParameters("restuser", "admin")
                    .addToParameters("secretNamespace", "storage")
                    .addToParameters("secretName", "heketi")
                    .build())
            .update();
    loop.start();
    assertThat(volumeOf(create(Recipe.pvc()))).isNotNull();
    assertThat(service.tokens()).hasSameSizeAs(service.requests());
  }

  private <T extends io.fabric8.kubernetes.api.model.HasMetadata> T create(T object) {
    return client.resource(object).create();
  }

  private PersistentVolume volumeOf(PersistentVolumeClaim pvc) {
    return WAIT.until(
            () ->
                client.persistentVolumes().list().getItems().stream()
                    .filter(volume -> Observed.isFor(volume, pvc.getMetadata().getUid()))
                    .findFirst(),
            java.util.Optional::isPresent)
        .orElseThrow();
  }

  private void setPhase(PersistentVolume volume, String phase) {
    var _ =
        client
            .resource(volume)
            .editStatus(current ->
                new PersistentVolumeBuilder(current)
                    .editOrNewStatus()
                    .withPhase(phase)
                    .endStatus()
                    .build());
  }

  private List<Event> events() {
    return client.v1().events().inNamespace("default").list().getItems();
  }
}
