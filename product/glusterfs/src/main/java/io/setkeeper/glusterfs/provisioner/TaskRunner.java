package io.setkeeper.glusterfs.provisioner;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out tasks. They were decided from cached objects, so each reads its object again before
 * it acts.
 *
 * @param timeout how long the volume service may take for a volume
 */
record TaskRunner(KubernetesClient client, HttpClient http, Duration timeout) {
  private static final Logger LOG = LoggerFactory.getLogger(TaskRunner.class);

  /**
   * Carries out a task.
   *
   * @throws VolumeFailure if that is not possible now
   */
  void run(Task task) throws VolumeFailure {
    try {
      switch (task) {
        case Task.Create create -> create(create);
        case Task.Expand expand -> expand(expand);
        case Task.Delete delete -> delete(delete);
        case Task.Refuse(_, String reason) -> throw new VolumeFailure(reason);
        case Task.Keep(_, String reason) -> throw new VolumeFailure(reason);
      }
    } catch (KubernetesClientException e) {
      throw new VolumeFailure("the API server refused a request: " + e.getMessage(), e);
    }
  }

  private void create(Task.Create task) throws VolumeFailure {
    String name = "pvc-" + task.pvc().uid();
    Optional<PersistentVolumeClaim> pvc = pvc(task.pvc());
    if (pvc.isEmpty() || pvc.get().getSpec().getVolumeName() != null || volume(name).isPresent()) {
      return;
    }
    VolumeServiceClient service = service(task.service());
    VolumeServiceClient.Provisioned made = service.create(task.request());
    List<String> servers = service.servers(made.cluster());
    try {
      var _ =
          client
              .persistentVolumes()
              .resource(PersistentVolumes.of(name, task, made, servers))
              .create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
    }
    LOG.info("Created volume {} of {} GiB for {}", made.name(), made.size(), task.pvc());
    new Events(client)
        .normal(
            PersistentVolumes.reference(task.pvc()),
            "ProvisioningSucceeded",
            "Created volume %s of GlusterFS".formatted(made.name()));
  }

  private void expand(Task.Expand task) throws VolumeFailure {
    if (pvc(task.pvc()).isEmpty()) {
      return;
    }
    VolumeServiceClient service = service(task.service());
    int size = service.volume(task.handle()).size();
    if (size < task.size()) {
      service.expand(task.handle(), task.size() - size);
      size = service.volume(task.handle()).size();
    }
    if (size < task.size()) {
      throw new VolumeFailure(
          "the volume service reports %d GiB after growing the volume to %d"
              .formatted(size, task.size()));
    }
    int reached = size;
    var _ =
        client
            .persistentVolumes()
            .withName(task.volume())
            .edit(volume -> PersistentVolumes.withCapacity(volume, reached));
    var _ =
        client
            .persistentVolumeClaims()
            .inNamespace(task.pvc().namespace())
            .withName(task.pvc().name())
            .editStatus(pvc -> PersistentVolumes.withCapacity(pvc, reached));
    LOG.info("Volume {} of {} has {} GiB now", task.volume(), task.pvc(), reached);
  }

  /** Deletes the data first: without its PersistentVolume, nobody would know of them. */
  private void delete(Task.Delete task) throws VolumeFailure {
    Optional<PersistentVolume> volume = volume(task.volume()).filter(Upkeep::isReleased);
    if (volume.isEmpty()) {
      return;
    }
    ObjectReference owner = volume.get().getSpec().getClaimRef();
    if (pvc(new PvcId(owner.getNamespace(), owner.getName(), owner.getUid())).isPresent()) {
      return;
    }
    service(task.service()).delete(task.handle());
    var _ = client.persistentVolumes().withName(task.volume()).delete();
    LOG.info("Deleted volume {}, because its PVC {} was deleted", task.volume(), owner.getName());
  }

  private VolumeServiceClient service(Task.ServiceAccess access) throws VolumeFailure {
    return new VolumeServiceClient(
        new ServiceConnection(
            http, access.address(), new SigningKeys(client).find(access.credentials())),
        timeout);
  }

  private Optional<PersistentVolume> volume(String name) {
    return Optional.ofNullable(client.persistentVolumes().withName(name).get());
  }

  /** The PVC as it is now; empty if it is gone, or another one has its name. */
  private Optional<PersistentVolumeClaim> pvc(PvcId id) {
    return Optional.ofNullable(
            client.persistentVolumeClaims().inNamespace(id.namespace()).withName(id.name()).get())
        .filter(pvc -> id.uid().equals(pvc.getMetadata().getUid()));
  }

  /** Finds the key for the volume service, which may be in a Secret. */
  record SigningKeys(KubernetesClient client) {
    /**
     * The type that a Secret must have. Without this rule, a StorageClass could have the
     * provisioner use any Secret as a key.
     */
    private static final String TYPE = "kubernetes.io/glusterfs";

    private static final String KEY = "key";

    /**
     * Finds the user and the key.
     *
     * @throws VolumeFailure if the Secret is missing, or of another kind
     */
    Optional<ServiceAuth.Key> find(ServiceAuth credentials) throws VolumeFailure {
      return switch (credentials) {
        case ServiceAuth.None() -> Optional.empty();
        case ServiceAuth.Key key -> Optional.of(key);
        case ServiceAuth.InSecret(String user, String namespace, String name) ->
            Optional.of(new ServiceAuth.Key(user, key(namespace, name)));
      };
    }

    private String key(String namespace, String name) throws VolumeFailure {
      Secret secret =
          Optional.ofNullable(client.secrets().inNamespace(namespace).withName(name).get())
              .orElseThrow(() ->
                  new VolumeFailure(
                      "Secret %s/%s, which the StorageClass names, does not exist: create it"
                          .formatted(namespace, name)));
      if (!TYPE.equals(secret.getType())) {
        throw new VolumeFailure(
            "Secret %s/%s has the type %s, and must have %s: create it again with --type=%s"
                .formatted(namespace, name, secret.getType(), TYPE, TYPE));
      }
      Map<String, String> data = Objects.requireNonNullElse(secret.getData(), Map.of());
      return Optional.ofNullable(data.get(KEY))
          .or(() -> data.values().stream().findFirst())
          .map(value -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8))
          .orElseThrow(() ->
              new VolumeFailure(
                  "Secret %s/%s is empty: give it the entry '%s'".formatted(namespace, name, KEY)));
    }
  }
}
