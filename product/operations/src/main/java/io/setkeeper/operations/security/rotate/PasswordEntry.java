package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.remote.cluster.Kube;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The entry of a Secret that is the sidecars' password.
 *
 * @param user their user
 * @param source the user's database
 */
record PasswordEntry(Kube kube, String namespace, SecretEntry entry, String user, String source) {
  private static final List<String> USER = List.of("MONGODB_USERNAME", "MONGO_USERNAME");
  private static final List<String> PASSWORD = List.of("MONGODB_PASSWORD", "MONGO_PASSWORD");
  private static final List<String> SOURCE = List.of("MONGODB_DATABASE", "MONGO_AUTH_SOURCE");
  private static final String KEY_FILE = "SETKEEPER_KEY_FILE";

  /** The passwords in the Secret. */
  record Read(ObservedSecret secret, String present, Optional<String> next) {
    /** The time of the last rotation; empty if there was none. */
    String mark() {
      return secret.annotation(Annotations.PASSWORD_MARK).orElse("");
    }
  }

  /**
   * Finds the password of a set's sidecars.
   *
   * @throws BlockedException if they have none that can be changed without leaving them without
   *     credentials
   */
  static PasswordEntry of(Kube kube, String namespace, PodTemplate template) {
    Container sidecar =
        template.sidecars().stream()
            .findFirst()
            .orElseThrow(() -> new BlockedException(RotationReason.NO_SIDECAR.with()));
    if (!sidecar.hasVariable(KEY_FILE)) {
      throw new BlockedException(RotationReason.ONLY_PASSWORD.with(sidecar.name()));
    }
    SecretEntry password =
        SecretEntry.ofVariable(sidecar, PASSWORD)
            .orElseThrow(() -> new BlockedException(withoutSecret(sidecar).with(sidecar.name())));
    return new PasswordEntry(
        kube,
        namespace,
        password,
        user(kube, namespace, sidecar),
        sidecar.variable(SOURCE).orElse(Credentials.DEFAULT_SOURCE));
  }

  private static RotationReason withoutSecret(Container sidecar) {
    if (PASSWORD.stream().anyMatch(sidecar::hasVariable)) {
      return RotationReason.PASSWORD_IN_STATEFUL_SET;
    }
    return sidecar.mayHaveMoreVariables()
        ? RotationReason.PASSWORD_UNKNOWN
        : RotationReason.NO_PASSWORD;
  }

  private static String user(Kube kube, String namespace, Container sidecar) {
    return sidecar
        .variable(USER)
        .or(() ->
            SecretEntry.ofVariable(sidecar, USER)
                .map(entry ->
                    ObservedSecret.read(kube, namespace, entry.secret()).required(entry.key())))
        .orElseThrow(() -> new BlockedException(RotationReason.NO_USER.with(sidecar.name())));
  }

  /**
   * Whether a StatefulSet, such as a further shard, was created after the rotation with this mark.
   */
  static boolean isNewer(JsonNode statefulSet, String mark) {
    return Meta.created(statefulSet).toString().compareTo(mark) > 0;
  }

  /** Where the next password is until it is the user's. */
  String nextKey() {
    return entry.key() + "-next";
  }

  /** The user with a password. */
  Credentials with(String password) {
    return new Credentials(user, password, source, Optional.empty());
  }

  Read read() {
    ObservedSecret secret = ObservedSecret.read(kube, namespace, entry.secret());
    return new Read(secret, secret.required(entry.key()), secret.text(nextKey()));
  }
}
