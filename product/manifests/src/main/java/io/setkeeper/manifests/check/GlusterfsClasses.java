package io.setkeeper.manifests.check;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.rule.RemovedProvisioners;
import java.util.Optional;
import java.util.stream.Stream;

/** The findings about StorageClasses whose volumes GlusterFS stores. */
final class GlusterfsClasses {
  private static final String LOCAL_DISKS =
      "On local disks, MongoDB writes faster and replaces a lost primary sooner, because it"
          + " replicates by itself: --storage-class NAME";

  private GlusterfsClasses() {}

  static Stream<Finding> findings(Item storageClass, Scope scope) {
    return RemovedProvisioners.isGlusterfs(storageClass)
        ? Stream.concat(Stream.of(provisioner(storageClass, scope)), service(storageClass).stream())
        : Stream.empty();
  }

  private static Finding provisioner(Item storageClass, Scope scope) {
    boolean inTree =
        scope
            .kubernetes()
            .filter(version -> !version.has(RemovedProvisioners.GLUSTERFS))
            .isPresent();
    return inTree
        ? Finding.warning(
            StorageClassCheck.NAME, storageClass, "its volumes are on GlusterFS", LOCAL_DISKS)
        : Finding.warning(
            StorageClassCheck.NAME,
            storageClass,
            "from Kubernetes %s on, only Setkeeper's provisioner serves this class"
                .formatted(RemovedProvisioners.GLUSTERFS),
            "There, run kubectl apply -k deploy/glusterfs. " + LOCAL_DISKS);
  }

  /** The recipe has a placeholder there. */
  private static Optional<Finding> service(Item storageClass) {
    boolean usable =
        Json.at(storageClass.tree(), "parameters").properties().stream()
            .filter(parameter -> parameter.getKey().equalsIgnoreCase("resturl"))
            .anyMatch(parameter -> parameter.getValue().asString("").matches("https?://[^<>\\s]+"));
    return usable
        ? Optional.empty()
        : Optional.of(
            Finding.warning(
                StorageClassCheck.NAME,
                storageClass,
                "its resturl is not a URL, and its PVCs stay pending",
                "Write the URL that setkeeper glusterfs serve prints on the storage machine"));
  }
}
