package io.setkeeper.server.manifest;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The StorageClasses that the files name and do not define, as most files do: on a cluster they are
 * there already. The sandbox makes a directory for each PVC, whatever the class, so it can provide
 * them all.
 *
 * @param manifests the classes
 */
public record ProvidedClasses(List<Manifest> manifests) {
  private static final String PROVISIONER = "setkeeper.io/folder";

  /**
   * The classes that are missing.
   *
   * @param files the objects from the files
   * @param exists whether an object is in the sandbox
   */
  public static ProvidedClasses of(List<Manifest> files, Predicate<Ref> exists) {
    List<Manifest> missing = new ArrayList<>();
    for (Manifest file : files) {
      pvcs(file)
          .flatMap(pvc -> PvcStorageClasses.of(pvc).stream())
          .filter(name -> !name.isEmpty())
          .distinct()
          .map(name -> storageClass(file, name))
          .filter(made -> Stream.of(files, missing).allMatch(known -> lacks(known, made.ref())))
          .filter(made -> !exists.test(made.ref()))
          .forEach(missing::add);
    }
    return new ProvidedClasses(List.copyOf(missing));
  }

  private static boolean lacks(List<Manifest> known, Ref ref) {
    return known.stream()
        .noneMatch(manifest ->
            manifest.ref().name().equals(ref.name()) && manifest.ref().type().equals(ref.type()));
  }

  private static Stream<? extends JsonNode> pvcs(Manifest file) {
    return file.ref().type().equals(Kind.PERSISTENT_VOLUME_CLAIM)
        ? Stream.of(file.object())
        : Fields.objects(file.object(), "spec", "volumeClaimTemplates").stream();
  }

  private static Manifest storageClass(Manifest namedIn, String name) {
    ObjectNode made = Json.object().put("apiVersion", "storage.k8s.io/v1");
    made.put("kind", Kind.STORAGE_CLASS.kind()).put("provisioner", PROVISIONER);
    Json.with(made, "metadata").put("name", name);
    return new Manifest(namedIn.file(), Ref.to(Kind.STORAGE_CLASS, "", name), made);
  }

  /** The line for the user in place of the plain one that an object was created. */
  public String inWords(String line) {
    return manifests.stream()
        .filter(made -> line.startsWith(made.ref() + " "))
        .findFirst()
        .map(made ->
            "StorageClass %s is not in these files: the sandbox provides it; a cluster must have it"
                .formatted(made.ref().name()))
        .orElse(line);
  }
}
