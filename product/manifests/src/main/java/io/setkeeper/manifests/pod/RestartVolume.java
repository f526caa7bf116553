package io.setkeeper.manifests.pod;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.RestartProbe;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The volume with the pipe of the {@link RestartProbe}. Only mongod and the sidecar mount it.
 *
 * <p>It is in memory, so a stalled disk does not block it. mongod's mount is read-only, so mongod
 * can't create, replace or enlarge a file in it, whatever its user is.
 */
public final class RestartVolume {
  public static final String NAME = "setkeeper-restart";

  /** It comes before these, so the order does not depend on when a feature was enabled. */
  private static final Predicate<String> LATER =
      Set.of(
              PodAuthentication.KEY,
              PodAuthentication.CLIENT_KEY,
              PodTls.VOLUME,
              BackupContainer.PROGRAM)
          ::contains;

  private RestartVolume() {}

  /**
   * Whether mongod's probe waits on the pipe, but the pod lacks the volume or one of its mounts.
   */
  public static boolean isMissing(PodTemplate pod) {
    if (pod.member().filter(it -> RestartProbe.isIn(it.container())).isEmpty()) {
      return false;
    }
    return pod.volume(NAME).isEmpty() || !users(pod).allMatch(RestartVolume::isMountedBy);
  }

  /** Adds the volume and its mounts, as far as they are missing. */
  public static void addTo(PodEditor editor) {
    for (Container user : users(editor.pod()).filter(it -> !isMountedBy(it)).toList()) {
      ObjectNode mount =
          user.isSidecar()
              ? PodEditor.mount(NAME, RestartProbe.DIRECTORY)
              : PodEditor.readOnlyMount(NAME, RestartProbe.DIRECTORY);
      PodEditor.mounts(user.tree()).addBefore(LATER, mount);
    }
    if (editor.pod().volume(NAME).isEmpty()) {
      ObjectNode source = Json.object().put("medium", "Memory").put("sizeLimit", "1Mi");
      editor.volumes().addBefore(LATER, PodEditor.named(NAME).set("emptyDir", source));
    }
  }

  /** Removes the volume and its mounts. */
  public static void removeFrom(PodEditor editor) {
    for (Container container : editor.pod().allContainers()) {
      PodEditor.mounts(container.tree()).removeIf(RestartVolume::isMount).omitIfEmpty();
    }
    editor.volumes().remove(NAME::equals).omitIfEmpty();
  }

  /** Whether a container has the volume's read-only mount. */
  public static boolean isReadOnlyIn(Container container) {
    return container.mounts().stream().anyMatch(it -> isMount(it) && Fields.flag(it, "readOnly"));
  }

  static boolean isMount(JsonNode mount) {
    return Json.text(mount, "name").equals(NAME);
  }

  private static boolean isMountedBy(Container container) {
    return container.mounts().stream().anyMatch(RestartVolume::isMount);
  }

  private static Stream<Container> users(PodTemplate pod) {
    return Stream.concat(pod.member().stream().map(MongodSpec::container), pod.sidecars().stream());
  }
}
