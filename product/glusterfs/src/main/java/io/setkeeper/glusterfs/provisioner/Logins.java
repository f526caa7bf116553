package io.setkeeper.glusterfs.provisioner;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds the key for the volume service, which may be in a Secret. */
record Logins(KubernetesClient client) {
  /**
   * The type that a Secret must have. Without this rule, a StorageClass could have the provisioner
   * use any Secret as a key.
   */
  private static final String TYPE = "kubernetes.io/glusterfs";

  private static final String KEY = "key";

  /**
   * Finds the user and the key.
   *
   * @throws VolumeFailure if the Secret is missing, or of another kind
   */
  Optional<Credentials.Key> find(Credentials credentials) throws VolumeFailure {
    return switch (credentials) {
      case Credentials.None() -> Optional.empty();
      case Credentials.Key key -> Optional.of(key);
      case Credentials.InSecret(String user, String namespace, String name) ->
          Optional.of(new Credentials.Key(user, key(namespace, name)));
    };
  }

  private String key(String namespace, String name) throws VolumeFailure {
    Secret secret =
        Optional.ofNullable(client.secrets().inNamespace(namespace).withName(name).get())
            .orElseThrow(
                () ->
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
        .orElseThrow(
            () ->
                new VolumeFailure(
                    "Secret %s/%s is empty: give it the entry '%s'"
                        .formatted(namespace, name, KEY)));
  }
}
