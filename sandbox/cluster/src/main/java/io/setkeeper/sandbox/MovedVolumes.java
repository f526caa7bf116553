package io.setkeeper.sandbox;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.Part;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The volumes of a state directory that was moved, copied or restored elsewhere. A PersistentVolume
 * names its directory by an absolute path, as in Kubernetes, so that path is corrected at each
 * start. Otherwise a moved sandbox would start with empty volumes, and a copy would use those of
 * the original.
 */
final class MovedVolumes {
  private static final Logger LOG = LoggerFactory.getLogger(MovedVolumes.class);
  private static final String PROVISIONER = "pv.kubernetes.io/provisioned-by";

  private MovedVolumes() {}

  /**
   * Corrects the paths of all volumes that a sandbox has made.
   *
   * @param root the directory that contains the volumes' directories
   */
  static void relocate(ObjectStore store, Path root) {
    for (ObjectNode volume : store.all(Kinds.PERSISTENT_VOLUME, "")) {
      moved(volume, root)
          .ifPresent(path -> {
            LOG.info("{} is now in {}", Json.name(volume), path);
            store.change(
                Kinds.PERSISTENT_VOLUME,
                volume,
                Part.MAIN,
                stored -> Json.with(stored, "spec", "hostPath").put("path", path.toString()));
          });
    }
  }

  /**
   * The directory of a volume below this root, if the volume names one below another root. A
   * directory that a user has named stays as it is.
   */
  private static Optional<Path> moved(ObjectNode volume, Path root) {
    Path named = Path.of(Json.text(volume, "spec", "hostPath", "path"));
    int length = named.getNameCount();
    boolean ours =
        !Meta.annotation(volume, PROVISIONER).isEmpty()
            && length > 2
            && named.getName(length - 3).equals(root.getFileName());
    return ours && !named.startsWith(root)
        ? Optional.of(root.resolve(named.subpath(length - 2, length)))
        : Optional.empty();
  }
}
