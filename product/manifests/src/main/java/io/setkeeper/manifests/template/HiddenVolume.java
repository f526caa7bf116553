package io.setkeeper.manifests.template;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A member's volume that mongod does not use, because it is mounted above a volume of the image.
 * containerd and Docker mount a temporary directory at each volume that an image declares, unless
 * the pod mounts exactly that path, and delete it with the container.
 *
 * <p>The remedy mounts the volume's root. Its subdirectory {@code db} is a mount point that belongs
 * to root, so another user could not write to it as a {@code subPath}.
 *
 * @param directory the volume of the image that has the data
 */
public record HiddenVolume(String directory) {
  private static final String DATA = "/data/db";
  private static final String CONFIG_DATA = "/data/configdb";

  /**
   * That of a StatefulSet's template or, during a rollout, of one of its pods. CRI-O mounts no such
   * directory, so a set that runs only there has none.
   */
  public static Optional<HiddenVolume> in(PodTemplate template, List<JsonNode> pods) {
    if (runOnCrio(pods)) {
      return Optional.empty();
    }
    return Stream.concat(Stream.of(template.spec()), pods.stream().map(it -> it.path("spec")))
        .flatMap(spec -> in(new PodTemplate(spec, template.configMaps())).stream())
        .findFirst();
  }

  /** That of a pod that exists. */
  public static Optional<HiddenVolume> in(JsonNode pod, ConfigMaps configMaps) {
    return in(new PodTemplate(pod.path("spec"), configMaps)).filter(_ -> !runOnCrio(List.of(pod)));
  }

  private static boolean runOnCrio(List<JsonNode> pods) {
    List<String> containers =
        pods.stream()
            .flatMap(it -> Fields.objects(it, "status", "containerStatuses").stream())
            .flatMap(it -> Fields.optional(it, "containerID").stream())
            .toList();
    return !containers.isEmpty() && containers.stream().allMatch(it -> it.startsWith("cri-o://"));
  }

  /** That of a pod's spec. Only a pod with a suspicious mount has its config file read. */
  public static Optional<HiddenVolume> in(PodTemplate pod) {
    return mountsAbove(pod) ? pod.member().flatMap(it -> of(it, pod.spec())) : Optional.empty();
  }

  /** Whether a pod has one, or may have one because its data directory is unknown. */
  public static boolean isPossibleIn(PodTemplate pod) {
    return in(pod).isPresent()
        || (mountsAbove(pod)
            && pod.member()
                .filter(it -> !showsDirectory(it) && !declaredBy(it.container().image()).isEmpty())
                .isPresent());
  }

  private static boolean mountsAbove(PodTemplate pod) {
    return pod.containers().stream()
        .flatMap(Container::mountPaths)
        .anyMatch(it -> it.matches("/data/*"));
  }

  private static boolean showsDirectory(MongodSpec mongod) {
    return mongod.option("--dbpath").map(MongodOption::known).orElse(mongod.gaps().isEmpty());
  }

  private static Optional<HiddenVolume> of(MongodSpec mongod, JsonNode pod) {
    if (!showsDirectory(mongod)) {
      return Optional.empty();
    }
    String data =
        mongod.has("--configsvr") && !mongod.has("--dbpath") ? CONFIG_DATA : mongod.dataDirectory();
    return mongod
        .mount(pod, data)
        .flatMap(it -> of(mongod.container().image(), data, Json.text(it.mount(), "mountPath")));
  }

  /** That of a container whose data directory is below this mount. */
  public static Optional<HiddenVolume> of(String image, String data, String mountPath) {
    return declaredBy(image).stream()
        .filter(it -> isWithin(data, it) && !isWithin(mountPath, it))
        .findFirst()
        .map(HiddenVolume::new);
  }

  private static List<String> declaredBy(String image) {
    if (KnownImages.isOfficial(image)) {
      return List.of(DATA, CONFIG_DATA);
    }
    return ImageName.lastPart(image).equals("percona-server-mongodb") ? List.of(DATA) : List.of();
  }

  private static boolean isWithin(String path, String directory) {
    return (path + "/").replaceAll("/+", "/").startsWith(directory + "/");
  }

  public String cause() {
    return ("the members' volume is mounted above %s, where containerd gives the image a temporary"
            + " volume: each restart of mongod's container erases the member, and backups lack the data")
        .formatted(directory);
  }

  /** The steps for a running set. Each member restarts empty, and copies the others' data. */
  public String remedy() {
    return ("Restart no pod yet. Save the data with mongodump, scale to at least three members, and"
            + " wait until they are healthy. Only then change the volume's mountPath to %s in every"
            + " container. On CRI-O, which keeps the data, the steps differ: docs/reference/checks.md#a-hidden-volume")
        .formatted(directory);
  }
}
