package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.remote.cluster.Kube;

/** The entry of a Secret that is the mongods' key file. */
public record KeyFileEntry(Kube kube, String namespace, SecretEntry entry) {
  /** The key file as it is now. */
  record Read(ObservedSecret secret, MemberKeys keys) {
    /**
     * The members' own credentials, with the first key. During a whole rotation, every member
     * accepts it.
     */
    Credentials credentials() {
      return Credentials.ofMembers(keys.keys().getFirst());
    }
  }

  /**
   * Finds the key file of a set.
   *
   * @throws BlockedException if it has none, or if it does not come from a Secret
   */
  static KeyFileEntry of(Kube kube, String namespace, PodTemplate template) {
    MongodSpec member =
        template
            .server()
            .filter(mongod -> mongod.value("--keyFile").isPresent())
            .orElseThrow(() -> new BlockedException(RotationReason.NO_KEY_FILE.with()));
    String path = member.value("--keyFile").orElseThrow();
    return SecretEntry.ofFile(template.spec(), member.container(), path)
        .map(entry -> new KeyFileEntry(kube, namespace, entry))
        .orElseThrow(() ->
            new BlockedException(
                RotationReason.KEY_FILE_FROM_ELSEWHERE.with(
                    path, member.container().name(), RotationReason.KEY_BY_HAND.with())));
  }

  /**
   * Reads the key file.
   *
   * @throws BlockedException if no mongod would start with it
   */
  Read read() {
    ObservedSecret secret = ObservedSecret.read(kube, namespace, entry.secret());
    MemberKeys keys = MemberKeys.parse(secret.required(entry.key()));
    if (keys.keys().isEmpty() || keys.keys().size() > MemberKeys.MOST) {
      throw new BlockedException(
          RotationReason.KEY_COUNT.with(entry.key(), entry.secret(), keys.keys().size()));
    }
    return new Read(secret, keys);
  }
}
