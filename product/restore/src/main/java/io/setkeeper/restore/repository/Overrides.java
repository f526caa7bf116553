package io.setkeeper.restore.repository;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.ImageName;
import io.setkeeper.manifests.template.PodTemplate;
import java.lang.module.ModuleDescriptor.Version;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the user wants to be different from the lost StatefulSet, because the cluster is another
 * one. Pure.
 *
 * @param anyNode whether to drop all that chooses the pods' nodes
 * @param version the version of Setkeeper that replaces an earlier one in the images' tags
 */
public record Overrides(
    Optional<String> storageClass,
    Optional<String> sidecarImage,
    Optional<String> backupImage,
    boolean anyNode,
    Optional<Supplier<String>> version) {
  /** No difference. */
  public static final Overrides NONE =
      new Overrides(Optional.empty(), Optional.empty(), Optional.empty(), false);

  private static final List<String> OF_NODES =
      List.of(
          "nodeSelector",
          "affinity",
          "topologySpreadConstraints",
          "priorityClassName",
          "runtimeClassName",
          "schedulerName");

  private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+(-SNAPSHOT)?");

  /** Differences that keep the versions of the images. */
  public Overrides(
      Optional<String> storageClass,
      Optional<String> sidecarImage,
      Optional<String> backupImage,
      boolean anyNode) {
    this(storageClass, sidecarImage, backupImage, anyNode, Optional.empty());
  }

  /** The same for stored manifests, which may be years old: they get the images of a version. */
  public Overrides updatingTo(Supplier<String> current) {
    return new Overrides(storageClass, sidecarImage, backupImage, anyNode, Optional.of(current));
  }

  /** The note that a stored StatefulSet gets newer images, with the option that prevents it. */
  Optional<String> updateNote(JsonNode stored) {
    return PodTemplate.of(stored).sidecars().stream()
        .map(Container::image)
        .filter(it -> sidecarImage.isEmpty() && !updated(it).equals(it))
        .findFirst()
        .map(it ->
            "Using Setkeeper's images of version %s. If your registry lacks them, push them, or pass --sidecar-image %s"
                .formatted(version.orElseThrow().get(), it));
  }

  /** A digest, or a tag of the user's own, may have no counterpart in the registry, so it stays. */
  private String updated(String image) {
    String tag = ImageName.tag(image);
    if (version.isEmpty() || ImageName.isPinned(image) || !VERSION.matcher(tag).matches()) {
      return image;
    }
    String current = version.get().get();
    boolean isEarlier = Version.parse(tag).compareTo(Version.parse(current)) < 0;
    return isEarlier ? ImageName.untagged(image) + ":" + current : image;
  }

  private void setImage(ObjectNode container, Optional<String> named) {
    container.put("image", named.orElseGet(() -> updated(Json.text(container, "image"))));
  }

  /**
   * Changes a StatefulSet.
   *
   * @param isLocal whether it is for a sandbox, which has one class and one node
   */
  void applyTo(ObjectNode statefulSet, boolean isLocal) {
    PodEditor pod = PodEditor.of(statefulSet);
    pod.pod().sidecars().stream()
        .limit(1)
        .forEach(sidecar -> setImage(sidecar.tree().asObject(), sidecarImage));
    pod.initContainers().items().stream()
        .filter(BackupContainer::installsProgram)
        .forEach(init -> setImage(init, backupImage));
    if (anyNode || isLocal) {
      pod.spec().remove(OF_NODES);
    }
    if (isLocal || storageClass.isPresent()) {
      for (ObjectNode pvc : PvcStorageClasses.templates(statefulSet)) {
        if (Json.at(pvc, "metadata", "annotations") instanceof ObjectNode annotations) {
          annotations.remove(WellKnownKeys.BETA_STORAGE_CLASS);
        }
        ObjectNode spec = Json.with(pvc, "spec");
        spec.remove(List.of("storageClassName", "selector", "dataSource", "dataSourceRef"));
        storageClass.filter(_ -> !isLocal).ifPresent(name -> spec.put("storageClassName", name));
      }
    }
  }
}
