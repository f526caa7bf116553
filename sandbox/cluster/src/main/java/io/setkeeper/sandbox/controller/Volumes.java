package io.setkeeper.sandbox.controller;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.PodObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The provisioner and volume controller. It creates a PersistentVolume for each PVC whose
 * StorageClass exists. The volume is a directory, whatever provisioner the class names. The
 * directory is deleted after the PVC, once no pod uses it, unless the class's reclaim policy is
 * Retain.
 *
 * <p>Binding takes three passes: one creates the volume, one sets the PVC's volumeName, one sets
 * its status.
 */
final class Volumes {
  private static final String COMPONENT = "persistentvolume-controller";
  private static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";
  static final String IN_USE = "kubernetes.io/pvc-protection";
  private static final String BETA_CLASS = "volume.beta.kubernetes.io/storage-class";
  private static final String DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";

  private final VolumeView view;
  private final List<Change> changes = new ArrayList<>();

  private Volumes(VolumeView view) {
    this.view = view;
  }

  /** The changes that are due now. */
  static List<Change> decide(VolumeView view) {
    Volumes volumes = new Volumes(view);
    view.pvcs().forEach(volumes::pvc);
    view.volumes().forEach(volumes::volume);
    return List.copyOf(volumes.changes);
  }

  private void pvc(ObjectNode pvc) {
    if (Json.terminating(pvc)) {
      if (Meta.finalizers(pvc).contains(IN_USE) && !used(pvc)) {
        changes.add(new Change.Update(withFinalizers(pvc, false)));
      }
      return;
    }
    Optional<ObjectNode> volume = volumeOf(pvc);
    if (volume.isEmpty()) {
      bindOrProvision(pvc);
    } else if (Json.text(pvc, "spec", "volumeName").isEmpty()) {
      changes.add(new Change.Update(named(pvc, volume.get())));
    } else if (!Json.text(pvc, "status", "phase").equals("Bound")) {
      changes.add(new Change.UpdateStatus(bound(pvc, volume.get())));
    } else {
      grow(pvc, volume.get());
    }
  }

  /**
   * Gives a volume the storage that its PVC asks for by now. A directory has as much as the disk,
   * so only the figures grow: those of the volume first, and then those of the PVC.
   */
  private void grow(ObjectNode pvc, ObjectNode volume) {
    Quantity wanted = quantity(pvc, "spec", "resources", "requests", "storage");
    if (wanted.compareTo(quantity(volume, "spec", "capacity", "storage")) > 0) {
      if (!view.stored().isEmpty()
          && Meta.annotation(volume, PROVISIONED_BY).equals(view.stored())) {
        changes.add(
            say(pvc, "VolumeResizeFailed", "the volumes of this storage can't grow in a sandbox"));
        return;
      }
      ObjectNode grown = volume.deepCopy();
      Json.with(grown, "spec", "capacity").put("storage", wanted.text());
      changes.add(new Change.Update(grown));
    } else if (wanted.compareTo(quantity(pvc, "status", "capacity", "storage")) > 0) {
      changes.add(new Change.UpdateStatus(bound(pvc, volume)));
    }
  }

  private static Quantity quantity(ObjectNode object, String... path) {
    return Quantity.parse(Json.text(object, path)).orElse(Quantity.NONE);
  }

  /**
   * Whether a pod still uses the PVC, which then keeps its directory. A pod that has ended does not
   * count.
   */
  private boolean used(ObjectNode pvc) {
    return view.pods().stream()
        .filter(pod ->
            Json.namespace(pod).equals(Json.namespace(pvc)) && !new PodObject(pod).hasEnded())
        .anyMatch(pod -> new PodObject(pod).pvcs().contains(Json.name(pvc)));
  }

  private Optional<ObjectNode> volumeOf(ObjectNode pvc) {
    return view.volumes().stream()
        .filter(v -> Json.text(v, "spec", "claimRef", "uid").equals(Json.uid(pvc)))
        .findFirst();
  }

  /** A PVC gets the volume that is reserved for its name. */
  private void bindOrProvision(ObjectNode pvc) {
    String wanted = Json.text(pvc, "spec", "volumeName");
    Optional<ObjectNode> reserved =
        view.volumes().stream()
            .filter(it -> wanted.isEmpty() || wanted.equals(Json.name(it)))
            .filter(it -> isReservedFor(Json.at(it, "spec", "claimRef"), pvc))
            .findFirst();
    if (reserved.isPresent()) {
      ObjectNode volume = reserved.get().deepCopy();
      Json.with(volume, "spec").set("claimRef", reference(pvc));
      changes.add(new Change.Update(named(pvc, volume)));
      changes.add(new Change.Update(volume));
    } else if (view.volumes().stream()
        .noneMatch(it -> Json.name(it).equals(wanted) && Json.has(it, "spec", "claimRef"))) {
      provision(pvc);
    }
  }

  private static boolean isReservedFor(JsonNode reference, ObjectNode pvc) {
    return Json.text(reference, "uid").isEmpty()
        && Meta.key(pvc)
            .equals(Json.text(reference, "namespace") + "/" + Json.text(reference, "name"));
  }

  private void provision(ObjectNode pvc) {
    Optional<String> name = className(pvc);
    if (name.isEmpty()) {
      changes.add(
          say(
              pvc,
              "FailedBinding",
              "no persistent volumes available for this claim and no storage class is set"));
      return;
    }
    Optional<ObjectNode> found =
        view.classes().stream().filter(c -> Json.name(c).equals(name.get())).findFirst();
    if (found.isEmpty()) {
      changes.add(
          say(
              pvc,
              "ProvisioningFailed",
              "storageclass.storage.k8s.io \"%s\" not found".formatted(name.get())));
      return;
    }
    boolean late =
        Json.text(found.get(), "volumeBindingMode").equals("WaitForFirstConsumer") && !used(pvc);
    if (late) {
      changes.add(
          new Change.Say(
              new Note(
                  pvc,
                  "",
                  COMPONENT,
                  Note.Type.Normal,
                  "WaitForFirstConsumer",
                  "waiting for first consumer to be created before binding",
                  true)));
      return;
    }
    Path directory = directory(pvc);
    changes.add(new Change.MakeDirectory(directory, Json.text(found.get(), "provisioner")));
    changes.add(
        new Change.Create(
            newVolume(pvc, found.get(), directory), List.of(succeeded(pvc, found.get()))));
  }

  /**
   * The name of the PVC's StorageClass: from its field, from the old annotation, or the cluster's
   * default class.
   */
  private Optional<String> className(ObjectNode pvc) {
    if (Json.has(pvc, "spec", "storageClassName")) {
      return Fields.optional(pvc, "spec", "storageClassName");
    }
    return Optional.of(Meta.annotation(pvc, BETA_CLASS))
        .filter(name -> !name.isEmpty())
        .or(() ->
            view.classes().stream()
                .filter(c -> Meta.annotation(c, DEFAULT_CLASS).equals("true"))
                .map(Json::name)
                .sorted()
                .findFirst());
  }

  private Note succeeded(ObjectNode pvc, ObjectNode storageClass) {
    String provisioner = Json.text(storageClass, "provisioner");
    boolean stored = provisioner.equals(DIRECTORIES) || provisioner.equals(view.stored());
    String name = provisioner.equals("kubernetes.io/glusterfs") ? "Gluster" : provisioner;
    String what = stored ? "" : ": a directory stands in for " + name;
    return Note.happened(
        pvc,
        provisioner,
        Note.Type.Normal,
        "ProvisioningSucceeded",
        "Successfully provisioned volume " + volumeName(pvc) + what);
  }

  /** The provisioner of the sandbox's own StorageClass. */
  static final String DIRECTORIES = "setkeeper.io/folder";

  private static String volumeName(ObjectNode pvc) {
    return "pvc-" + Json.uid(pvc);
  }

  /**
   * The directory for a new volume. It has the PVC's name, so that users can find it. If a retained
   * volume of an earlier PVC has that directory, the name gets a suffix.
   */
  private Path directory(ObjectNode pvc) {
    Path directory = view.root().resolve(Json.namespace(pvc)).resolve(Json.name(pvc));
    boolean taken =
        view.volumes().stream().anyMatch(v -> directoryOf(v).equals(directory.toString()));
    return taken
        ? directory.resolveSibling(Json.name(pvc) + "-" + Json.uid(pvc).substring(0, 8))
        : directory;
  }

  private static String directoryOf(ObjectNode volume) {
    return Json.text(volume, "spec", "hostPath", "path");
  }

  private static ObjectNode newVolume(ObjectNode pvc, ObjectNode storageClass, Path directory) {
    ObjectNode volume = Meta.create("v1", "PersistentVolume", "", volumeName(pvc));
    Json.with(volume, "metadata", "annotations")
        .put(PROVISIONED_BY, Json.text(storageClass, "provisioner"));
    ObjectNode spec = Json.with(volume, "spec");
    spec.set("accessModes", Json.at(pvc, "spec", "accessModes").deepCopy());
    Json.with(spec, "capacity")
        .put("storage", Json.text(pvc, "spec", "resources", "requests", "storage"));
    spec.set("claimRef", reference(pvc));
    Json.with(spec, "hostPath").put("path", directory.toString()).put("type", "DirectoryOrCreate");
    spec.put(
        "persistentVolumeReclaimPolicy",
        Fields.optional(storageClass, "reclaimPolicy").orElse("Delete"));
    spec.put("storageClassName", Json.name(storageClass));
    spec.put("volumeMode", "Filesystem");
    return volume;
  }

  private static ObjectNode reference(ObjectNode pvc) {
    return Json.object()
        .put("apiVersion", "v1")
        .put("kind", "PersistentVolumeClaim")
        .put("name", Json.name(pvc))
        .put("namespace", Json.namespace(pvc))
        .put("uid", Json.uid(pvc));
  }

  private static ObjectNode named(ObjectNode pvc, ObjectNode volume) {
    ObjectNode changed = withFinalizers(pvc, true);
    Json.with(changed, "spec").put("volumeName", Json.name(volume));
    Json.with(changed, "metadata", "annotations").put("pv.kubernetes.io/bind-completed", "yes");
    return changed;
  }

  private static ObjectNode withFinalizers(ObjectNode pvc, boolean inUse) {
    ObjectNode changed = pvc.deepCopy();
    ArrayNode finalizers = Json.array();
    Meta.finalizers(pvc).stream().filter(f -> !f.equals(IN_USE)).forEach(finalizers::add);
    if (inUse) {
      finalizers.add(IN_USE);
    }
    Json.with(changed, "metadata").set("finalizers", finalizers);
    return changed;
  }

  private static ObjectNode bound(ObjectNode pvc, ObjectNode volume) {
    ObjectNode changed = pvc.deepCopy();
    ObjectNode status = Json.with(changed, "status").put("phase", "Bound");
    status.set("accessModes", Json.at(volume, "spec", "accessModes").deepCopy());
    status.set("capacity", Json.at(volume, "spec", "capacity").deepCopy());
    return changed;
  }

  private void volume(ObjectNode volume) {
    if (!Json.has(volume, "spec", "claimRef")) {
      return;
    }
    String uid = Json.text(volume, "spec", "claimRef", "uid");
    if (uid.isEmpty()) {
      // A user reserved the volume for a PVC that does not exist yet.
      phase(volume, "Available");
      return;
    }
    boolean claimed = view.pvcs().stream().anyMatch(c -> Json.uid(c).equals(uid));
    if (claimed) {
      phase(volume, "Bound");
    } else if (Json.text(volume, "spec", "persistentVolumeReclaimPolicy").equals("Delete")) {
      reclaim(volume);
    } else {
      phase(volume, "Released");
    }
  }

  /**
   * Deletes the volume and its directory. Only directories below the sandbox's own root are
   * deleted: any other directory was named by a user and stays.
   */
  private void reclaim(ObjectNode volume) {
    Path root = view.root().normalize();
    Path directory = Path.of(directoryOf(volume)).normalize();
    if (directory.startsWith(root) && !directory.equals(root)) {
      changes.add(new Change.DeleteDirectory(directory, Meta.annotation(volume, PROVISIONED_BY)));
      changes.add(new Change.Delete(volume, List.of()));
    } else {
      phase(volume, "Failed");
    }
  }

  private void phase(ObjectNode volume, String phase) {
    if (!Json.text(volume, "status", "phase").equals(phase)) {
      ObjectNode changed = volume.deepCopy();
      Json.with(changed, "status").put("phase", phase);
      changes.add(new Change.UpdateStatus(changed));
    }
  }

  private static Change say(ObjectNode pvc, String reason, String message) {
    return new Change.Say(Note.warning(pvc, COMPONENT, reason, message));
  }
}
