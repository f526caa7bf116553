package io.setkeeper.manifests.pod;

import io.setkeeper.manifests.template.Container;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The builder of a pod that works beside the members, with their Secrets and cloud identity. It
 * saves a VolumeSnapshot, restores collections, or fills a volume for an in-place restore. It runs
 * neither a member nor a sidecar. Its labels and its placement are left to the caller.
 *
 * @param editor has a copy of a member's pod, which is changed in place
 */
public record AuxiliaryPod(PodEditor editor) {
  /** The fields of a container that keeps running. */
  static final List<String> OF_A_SERVER =
      List.of("ports", "lifecycle", "startupProbe", "readinessProbe", "livenessProbe");

  /** Makes a variant of the backup container the only container. */
  public AuxiliaryPod run(ObjectNode work) {
    work.remove(OF_A_SERVER);
    keepPreparation(PodEditor.mounts(work).names());
    return finish(work);
  }

  /**
   * Runs the work as the last init container, and then idles. A StatefulSet would restart a regular
   * container that has finished.
   *
   * @param work empty if the pod only has to get its volumes
   */
  public AuxiliaryPod runOnce(Optional<ObjectNode> work) {
    ObjectNode idle = editor.pod().backup().orElseThrow().tree().deepCopy().asObject();
    idle.retain("image", "imagePullPolicy", "securityContext", "resources");
    idle.put("name", "idle").putArray("command").add("sleep").add("infinity");
    keepPreparation(work.map(it -> PodEditor.mounts(it).names()).orElse(List.of()));
    work.ifPresent(editor.initContainers()::add);
    return finish(idle);
  }

  /** Keeps autoscalers from evicting the pod, but lets a deletion stop it quickly. */
  public void protect(JsonNode members, int gracePeriodSeconds) {
    EvictionAnnotations.forPod(editor.spec(), members).forEach(editor.annotations()::put);
    editor.spec().put("terminationGracePeriodSeconds", gracePeriodSeconds);
  }

  /** Keeps the init containers that fill one of these volumes, such as that with the binary. */
  private void keepPreparation(List<String> volumes) {
    editor.initContainers().removeIf(it -> !prepares(Container.of(it), volumes));
  }

  private static boolean prepares(Container init, List<String> volumes) {
    return !init.isNativeSidecar()
        && !init.isBackup()
        && init.volumeNames().anyMatch(volumes::contains);
  }

  private AuxiliaryPod finish(ObjectNode container) {
    editor.containers().set(List.of(container));
    editor.removeUnmountedVolumes(_ -> true);
    // With the members' priority, the pod would preempt others.
    editor.spec().remove(List.of("priorityClassName", "priority", "readinessGates"));
    return this;
  }
}
