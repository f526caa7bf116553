package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.rule.RemovedProvisioners;
import java.util.Optional;
import java.util.stream.Stream;

/** The check that somebody provisions the volumes. */
final class StorageClassCheck implements Check {
  private static final String KIND = "StorageClass";

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return set.pvcs().stream()
        .flatMap(pvc -> PvcStorageClasses.of(pvc).stream())
        .filter(name -> !name.isEmpty() && !scope.storageClasses().contains(name))
        .distinct()
        .filter(name ->
            scope.complete().contains(KIND)
                || !name.equals(Meta.annotation(set.item().tree(), Annotations.STORAGE_CLASS)))
        .filter(name -> scope.objects().items(KIND).noneMatch(c -> c.name().equals(name)))
        .map(name ->
            CheckCode.STORAGE_CLASS.of(
                scope.missing(KIND),
                set.item(),
                ("its PVCs have StorageClass %s, which is not in %s: without it they stay"
                        + " pending")
                    .formatted(name, scope.place(KIND)),
                "Use a class of the cluster: kubectl get storageclass lists them, and"
                    + " setkeeper modernize --storage-class NAME writes it"));
  }

  /** The findings about the classes themselves. */
  static Stream<Diagnostic> ofClasses(Scope scope) {
    return scope
        .objects()
        .items(KIND)
        .flatMap(item ->
            Stream.concat(provisioner(item, scope), GlusterfsClasses.findings(item, scope)));
  }

  private static Stream<Diagnostic> provisioner(Item item, Scope scope) {
    String provisioner = Json.text(item.tree(), "provisioner");
    return Stream.concat(
        RemovedProvisioners.gone(item)
            .filter(_ -> !RemovedProvisioners.isGlusterfs(item))
            .filter(gone -> scope.kubernetes().map(v -> v.has(gone)).orElse(true))
            .map(gone ->
                CheckCode.STORAGE_CLASS.warning(
                    item,
                    ("from Kubernetes %s on nothing provisions this class, and its PVCs"
                            + " stay pending")
                        .formatted(gone),
                    "There, use --storage-class NAME with a class of the cluster (kubectl get"
                        + " storageclass lists them)"))
            .stream(),
        Stream.ofNullable(RemovedProvisioners.DRIVERS.get(provisioner))
            .map(driver ->
                CheckCode.STORAGE_CLASS.warning(
                    item,
                    "current versions of Kubernetes provision %s by the CSI driver %s"
                        .formatted(provisioner, driver),
                    "Check that the cluster has it: kubectl get csidriver " + driver)));
  }

  /** The findings about StorageClasses whose volumes GlusterFS stores. */
  private static final class GlusterfsClasses {
    private static final String LOCAL_DISKS =
        "On local disks, MongoDB writes faster and replaces a lost primary sooner, because it"
            + " replicates by itself: --storage-class NAME";

    static Stream<Diagnostic> findings(Item storageClass, Scope scope) {
      return RemovedProvisioners.isGlusterfs(storageClass)
          ? Stream.concat(
              Stream.of(provisioner(storageClass, scope)), service(storageClass).stream())
          : Stream.empty();
    }

    private static Diagnostic provisioner(Item storageClass, Scope scope) {
      boolean inTree =
          scope
              .kubernetes()
              .filter(version -> !version.has(RemovedProvisioners.GLUSTERFS))
              .isPresent();
      return inTree
          ? CheckCode.STORAGE_CLASS.warning(
              storageClass, "its volumes are on GlusterFS", LOCAL_DISKS)
          : CheckCode.STORAGE_CLASS.warning(
              storageClass,
              "from Kubernetes %s on, only Setkeeper's provisioner serves this class"
                  .formatted(RemovedProvisioners.GLUSTERFS),
              "There, run kubectl apply -k deploy/glusterfs. " + LOCAL_DISKS);
    }

    /** The recipe has a placeholder there. */
    private static Optional<Diagnostic> service(Item storageClass) {
      boolean usable =
          Json.at(storageClass.tree(), "parameters").properties().stream()
              .filter(parameter -> parameter.getKey().equalsIgnoreCase("resturl"))
              .anyMatch(
                  parameter -> parameter.getValue().asString("").matches("https?://[^<>\\s]+"));
      return usable
          ? Optional.empty()
          : Optional.of(
              CheckCode.STORAGE_CLASS.warning(
                  storageClass,
                  "its resturl is not a URL, and its PVCs stay pending",
                  "Write the URL that setkeeper glusterfs serve prints on the storage machine"));
    }
  }
}
