package io.setkeeper.operations.security.auth;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.users.KeyText;
import io.setkeeper.manifests.users.SecretData;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The Secret with the members' key file and the sidecars' user, as the chart's {@code auth.secret}.
 */
record AuthSecret(Kube kube, String namespace, String name) {

  /** The user in a Secret that this operation creates. */
  static final String NEW_USER = "setkeeper";

  /**
   * Reads the user; empty if the Secret does not exist.
   *
   * @throws BlockedException if a pod could not use the Secret
   */
  Optional<Credentials> read() {
    return kube.find(ref()).map(SecretData::new).map(this::checked);
  }

  private Credentials checked(SecretData data) {
    Optional<String> fault = KeyText.fault(text(data, PodAuthentication.KEY));
    if (fault.isPresent()) {
      throw new BlockedException(AuthReason.FAULTY_KEY.with(name, fault.get()));
    }
    return Credentials.of(
        line(data, PodAuthentication.USERNAME), line(data, PodAuthentication.PASSWORD));
  }

  /** The kubelet puts the entry into a variable as it is. */
  private String line(SecretData data, String entry) {
    String text = text(data, entry);
    if (text.isBlank() || !text.equals(text.strip()) || !text.matches("[^\\p{C}\\x{FFFD}]+")) {
      throw new BlockedException(AuthReason.FAULTY_ENTRY.with(name, entry));
    }
    return text;
  }

  private String text(SecretData data, String entry) {
    return data.bytes(entry)
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .orElseThrow(() -> new BlockedException(AuthReason.NO_ENTRY.with(name, entry)));
  }

  /** Creates it with a random key and password. The API server refuses that if it exists. */
  void create() {
    kube.create(
        ref(),
        PodAuthentication.newSecret(
            namespace, name, NEW_USER, RandomSecrets.password(), RandomSecrets.memberKey()));
  }

  private Ref ref() {
    return Ref.to(Kind.SECRET, namespace, name);
  }
}
