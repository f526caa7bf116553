package io.setkeeper.manifests.pod;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.ImageUser;
import io.setkeeper.manifests.template.KeyFileAccess;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * How mongod gets its key file. It refuses one that others can read, and a Secret's files are
 * root's.
 */
public enum KeyDelivery {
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
  public static KeyDelivery of(PodTemplate pod) {
    MongodSpec mongod = pod.server().orElseThrow();
    if (new KeyFileAccess(pod.spec(), mongod).dropsRoot()) {
      return COPY_FOR_IMAGE_USER;
    }
    boolean isRoot =
        ImageUser.of(mongod.container().image()) == ImageUser.OFFICIAL
            && pod.spec().path("securityContext").isEmpty()
            && mongod.container().tree().path("securityContext").isEmpty();
    return isRoot ? MOUNT : COPY;
  }

  /** Makes an init container copy the key file from one mount to another, and returns it. */
  public ObjectNode copier(ObjectNode container, ObjectNode from, ObjectNode to) {
    ArrayNode command = container.putArray("command").add("install").add("-m").add("0400");
    if (this == COPY_FOR_IMAGE_USER) {
      command.add("-o").add(ImageUser.OFFICIAL.id().orElseThrow().toString());
    }
    for (ObjectNode mount : List.of(from, to)) {
      command.add(Json.text(mount, "mountPath") + "/" + PodAuthentication.KEY);
      PodEditor.mounts(container).add(mount);
    }
    return container;
  }
}
