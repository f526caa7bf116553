package io.setkeeper.sandbox.node;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.KeyFileAccess;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.sandbox.image.CannotRunException;
import io.setkeeper.sandbox.kinds.Kinds;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The permissions that a kubelet would give the files of a pod's Secrets and ConfigMaps. Here one
 * user owns all files and runs all programs, so the node itself refuses a key file that mongod
 * could not read in a cluster.
 *
 * <p>The pods of a restored set are left alone. They may have lost the init container that copied
 * their key, and the data must be reachable anyway.
 */
record FilePermissions(ObjectNode pod, Environment.Objects objects) {
  private static final String RESTORED = Labels.RESTORED_FROM;

  /**
   * The bits that are added to the mode of each file. The machine's mongod is not Percona's, so it
   * gets none where that one would accept them.
   */
  int addedMode() {
    return Json.has(pod, "spec", "securityContext", "fsGroup")
            && keyFile().filter(it -> !it.mayRelax()).isPresent()
        ? KeyFileAccess.BY_FS_GROUP
        : 0;
  }

  /**
   * Checks that a container's mongod would accept the mode and the owner of its key file.
   *
   * @throws CannotRunException if it would not
   */
  void check(String container) {
    Optional<Diagnostic> fault =
        keyFile()
            .filter(it -> it.mongod().container().name().equals(container))
            .flatMap(KeyFileAccess::fault);
    if (fault.isPresent()) {
      throw new CannotRunException(fault.get().cause() + ". " + fault.get().remedy());
    }
  }

  private Optional<KeyFileAccess> keyFile() {
    PodTemplate template =
        new PodObject(pod).template(name -> objects.find(Kinds.CONFIG_MAP, name));
    return template
        .mongod()
        .or(template::router)
        .filter(_ -> !isRestored())
        .map(mongod -> new KeyFileAccess(pod.path("spec"), mongod));
  }

  private boolean isRestored() {
    return Meta.controller(pod)
        .flatMap(owner -> objects.find(Kinds.STATEFUL_SET, Json.text(owner, "name")))
        .filter(statefulSet -> Meta.labels(statefulSet).containsKey(RESTORED))
        .isPresent();
  }
}
