package io.setkeeper.operations.login;

import io.setkeeper.manifests.check.KeyFileAccess;
import io.setkeeper.manifests.template.ImageUser;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;

/**
 * How mongod gets its key file. It refuses one that others can read, and a Secret's files are
 * root's.
 */
enum KeyDelivery {
  /** mongod runs as root, and mounts the Secret. */
  MOUNT,
  /** An init container copies the file, as mongod's user. */
  COPY,
  /** It copies the file as root, for the user to whom the image's entry point changes. */
  COPY_FOR_IMAGE_USER;

  /**
   * Chooses by a pod that exists, because admission may have given it a user that its template
   * lacks, as in OpenShift.
   */
  static KeyDelivery of(PodTemplate pod) {
    Mongod mongod = pod.member().orElseThrow();
    if (new KeyFileAccess(pod.spec(), mongod).dropsRoot()) {
      return COPY_FOR_IMAGE_USER;
    }
    boolean isRoot =
        ImageUser.of(mongod.container().image()) == ImageUser.OFFICIAL
            && pod.spec().path("securityContext").isEmpty()
            && mongod.container().tree().path("securityContext").isEmpty();
    return isRoot ? MOUNT : COPY;
  }

  /** The command of the init container. */
  List<String> command(String from, String to) {
    return this == COPY_FOR_IMAGE_USER
        ? List.of(
            "install",
            "-m",
            "0400",
            "-o",
            ImageUser.OFFICIAL.id().orElseThrow().toString(),
            from,
            to)
        : List.of("install", "-m", "0400", from, to);
  }
}
