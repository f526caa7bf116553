package io.setkeeper.restore.repository;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.RestartProbe;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The changes that make a cluster's pod run in a sandbox. A sandbox runs only mongod, the sidecar
 * and the backup process, and has only directories as volumes.
 *
 * @param name the StatefulSet's, or that of its sharded cluster
 */
record SandboxPodAdapter(String name, PodEntries pod, SecretsAndConfigMaps contents) {
  private static final int OWNER_READS = 256;
  private static final String FILE = "file";

  /** Gives a container a file that an init container or a driver has provided, as a volume. */
  void mountAsVolume(Container container, String path, Entry otherwise) {
    boolean isPlain =
        pod.template()
            .mount(container, path)
            .filter(it -> Json.has(it.volume(), "secret") || Json.has(it.volume(), "configMap"))
            .isPresent();
    if (!isPlain) {
      mount(container, path, pod.ofFile(container, path).orElse(otherwise));
    }
  }

  /**
   * Does the same for the files for authentication and TLS. A file of which the manifest does not
   * show the source is made again, and would not fit those that the user has given. So they are
   * new, too.
   */
  void mountAsVolume(List<AccessFile> files) {
    for (boolean isForTls : List.of(false, true)) {
      List<AccessFile> together = files.stream().filter(it -> it.isForTls() == isForTls).toList();
      boolean areAllNew = isPartlyGiven(together);
      Set<List<String>> done = new HashSet<>();
      for (AccessFile file : together) {
        Entry own =
            new Entry(Kind.SECRET, name + "-files", file.use().name().toLowerCase(Locale.ROOT));
        if (!areAllNew) {
          mountAsVolume(file.container(), file.path(), own);
        } else if (done.add(List.of(file.container().name(), file.path()))) {
          mount(file.container(), file.path(), own);
        }
      }
    }
  }

  private boolean isPartlyGiven(List<AccessFile> files) {
    List<Optional<Entry>> entries =
        files.stream().map(it -> pod.ofFile(it.container(), it.path())).toList();
    return entries.stream().anyMatch(Optional::isEmpty)
        && entries.stream().flatMap(Optional::stream).anyMatch(contents::isGiven);
  }

  private void mount(Container container, String path, Entry entry) {
    String volume = "restored-file-" + pod.template().volumes().size();
    ObjectNode added = PodEditor.named(volume);
    pod.editor().volumes().add(added);
    ObjectNode source =
        entry.kind() == Kind.SECRET
            ? added.putObject("secret").put("secretName", entry.object())
            : added.putObject("configMap").put("name", entry.object());
    source.put("defaultMode", OWNER_READS);
    source.putArray("items").addObject().put("key", entry.key()).put("path", FILE);
    PodEditor.mounts(container.tree())
        .removeIf(mount -> Json.text(mount, "mountPath").equals(path))
        .add(PodEditor.mount(volume, path).put("subPath", FILE));
  }

  /**
   * Leaves out all that a sandbox can't have, or that is lost and that it can do without.
   *
   * @return the names of the containers that are left out
   */
  List<String> reduceTo(Container mongod, Container sidecar) {
    Predicate<JsonNode> isOther =
        it -> !List.of(mongod.name(), sidecar.name()).contains(Json.text(it, "name"));
    List<String> leftOut =
        pod.containers().stream()
            .filter(isOther)
            .filter(container -> !BackupContainer.makesBackups(container))
            .filter(container -> !BackupContainer.installsProgram(container))
            .map(container -> Json.text(container, "name"))
            .toList();
    pod.editor().initContainers().removeIf(isOther);
    pod.editor().containers().removeIf(isOther);
    pod.pod().remove(List.of("imagePullSecrets", "hostNetwork", "nodeName", "readinessGates"));
    // Without its init container, mongod reads the key from a Secret, which only root can do.
    pod.pod().remove("securityContext");
    mongod.tree().asObject().remove("securityContext");
    // An image with a release could stand for another program of the sandbox.
    ((ObjectNode) mongod.tree()).put("image", "mongo");
    pod.containers().forEach(this::reduce);
    pod.editor().removeUnmountedVolumes(_ -> true);
    pod.template().volumes().stream()
        .filter(volume -> !isAvailable(volume))
        .forEach(volume -> volume.retain("name").putObject("emptyDir"));
    return leftOut;
  }

  private void reduce(ObjectNode container) {
    // Probes and hooks that run a program of the image. The sandbox needs none for the restart
    // probe.
    boolean hasRestartProbe = RestartProbe.isIn(Container.of(container));
    container
        .properties()
        .removeIf(field ->
            field.getValue().isObject()
                && !field.getValue().findValues("exec").isEmpty()
                && !(hasRestartProbe && field.getKey().equals("livenessProbe")));
    PodEditor.env(container).removeIf(this::isUnknown);
    new PodEditor.NamedList(container, "envFrom")
        .removeIf(source -> !PodEntries.required(source).allMatch(contents::has));
  }

  private boolean isUnknown(JsonNode variable) {
    String variableName = Json.text(variable, "name");
    return variableName.equals("KUBERNETES_CLUSTER_DOMAIN")
        || Json.has(variable, "valueFrom", "resourceFieldRef")
        || (!SidecarContract.ACCESS.contains(variableName)
            && PodEntries.ofVariable(variable).filter(entry -> !contents.has(entry)).isPresent());
  }

  private boolean isAvailable(ObjectNode volume) {
    return Json.has(volume, "downwardAPI")
        || ((Json.has(volume, "secret") || Json.has(volume, "configMap"))
            && PodEntries.required(volume).anyMatch(contents::has));
  }
}
