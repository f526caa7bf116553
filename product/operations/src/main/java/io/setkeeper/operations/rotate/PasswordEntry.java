package io.setkeeper.operations.rotate;

import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.Credentials;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Kube;
import java.util.List;
import java.util.Optional;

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

  /**
   * The annotation of the Secret and of the pods with the time of the last rotation. A hash of the
   * password would help to guess it.
   */
  static final String MARK = "rotate.setkeeper.io/password";

  /** What to do with a password that this command can't change. */
  static final String BY_HAND =
      "Change the password there and with db.changeUserPassword(), and restart the pods. Until"
          + " then, the sidecars log in with the key file";

  /** The passwords in the Secret. */
  record Read(SetSecret secret, String present, Optional<String> next) {
    /** The time of the last rotation; empty if there was none. */
    String mark() {
      return secret.annotation(MARK).orElse("");
    }
  }

  /**
   * Finds the password of a set's sidecars.
   *
   * @throws Refusal if they have none that can be changed without leaving them without a login
   */
  static PasswordEntry of(Kube kube, String namespace, PodTemplate template) {
    Container sidecar =
        template.sidecars().stream()
            .findFirst()
            .orElseThrow(
                () ->
                    new Refusal(
                        "The pods have no sidecar, and so no password of one",
                        "Add Setkeeper: setkeeper modernize"));
    if (!sidecar.isTold(KEY_FILE)) {
      throw new Refusal(
          "The sidecars have no login but the password (container %s has no %s), so each would be locked out until its pod is replaced"
              .formatted(sidecar.name(), KEY_FILE),
          "Give them the key file first: docs/access.md, Give the sidecars the key file");
    }
    SecretEntry password =
        SecretEntry.ofVariable(sidecar, PASSWORD)
            .orElseThrow(() -> new Refusal(unknown(sidecar), remedy(sidecar)));
    return new PasswordEntry(
        kube,
        namespace,
        password,
        user(kube, namespace, sidecar),
        sidecar.variable(SOURCE).orElse(Credentials.DEFAULT_SOURCE));
  }

  private static String unknown(Container sidecar) {
    return PASSWORD.stream().anyMatch(sidecar::isTold)
        ? "The password of container %s is written in the StatefulSet".formatted(sidecar.name())
        : "Container %s has no variable MONGODB_PASSWORD from a Secret".formatted(sidecar.name());
  }

  private static String remedy(Container sidecar) {
    return PASSWORD.stream().anyMatch(sidecar::isTold) || sidecar.mayBeToldMore()
        ? "Put it into a Secret, and name its entry in the variable: valueFrom.secretKeyRef"
        : "The sidecars log in with the key file alone. To replace that: setkeeper rotate key-file";
  }

  private static String user(Kube kube, String namespace, Container sidecar) {
    return sidecar
        .variable(USER)
        .or(
            () ->
                SecretEntry.ofVariable(sidecar, USER)
                    .map(
                        entry ->
                            SetSecret.read(kube, namespace, entry.secret()).required(entry.key())))
        .orElseThrow(
            () ->
                new Refusal(
                    "Container %s has a password and no user".formatted(sidecar.name()),
                    "Set MONGODB_USERNAME, too"));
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
    SetSecret secret = SetSecret.read(kube, namespace, entry.secret());
    return new Read(secret, secret.required(entry.key()), secret.text(nextKey()));
  }
}
