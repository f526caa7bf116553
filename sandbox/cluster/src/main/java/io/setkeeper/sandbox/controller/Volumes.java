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
    view.claims().forEach(volumes::claim);
    view.volumes().forEach(volumes::volume);
    return List.copyOf(volumes.changes);
  }

  private void claim(ObjectNode claim) {
    if (Json.terminating(claim)) {
      if (Meta.finalizers(claim).contains(IN_USE) && !used(claim)) {
        changes.add(new Change.Update(withFinalizers(claim, false)));
      }
      return;
    }
    Optional<ObjectNode> volume = volumeOf(claim);
    if (volume.isEmpty()) {
      bindOrProvision(claim);
    } else if (Json.text(claim, "spec", "volumeName").isEmpty()) {
      changes.add(new Change.Update(named(claim, volume.get())));
    } else if (!Json.text(claim, "status", "phase").equals("Bound")) {
      changes.add(new Change.UpdateStatus(bound(claim, volume.get())));
    } else {
      grow(claim, volume.get());
    }
  }

  /**
   * Gives a volume the storage that its PVC asks for by now. A directory has as much as the disk,
   * so only the figures grow: those of the volume first, and then those of the PVC.
   */
  private void grow(ObjectNode claim, ObjectNode volume) {
    Quantity wanted = quantity(claim, "spec", "resources", "requests", "storage");
    if (wanted.compareTo(quantity(volume, "spec", "capacity", "storage")) > 0) {
      if (!view.stored().isEmpty()
          && Meta.annotation(volume, PROVISIONED_BY).equals(view.stored())) {
        changes.add(
            say(
                claim,
                "VolumeResizeFailed",
                "the volumes of this storage can't grow in a sandbox"));
        return;
      }
      ObjectNode grown = volume.deepCopy();
      Json.with(grown, "spec", "capacity").put("storage", wanted.text());
      changes.add(new Change.Update(grown));
    } else if (wanted.compareTo(quantity(claim, "status", "capacity", "storage")) > 0) {
      changes.add(new Change.UpdateStatus(bound(claim, volume)));
    }
  }

  private static Quantity quantity(ObjectNode object, String... path) {
    return Quantity.parse(Json.text(object, path)).orElse(Quantity.NONE);
  }

  /**
   * Whether a pod still uses the PVC, which then keeps its directory. A pod that has ended does not
   * count.
   */
  private boolean used(ObjectNode claim) {
    return view.pods().stream()
        .filter(
            pod ->
                Json.namespace(pod).equals(Json.namespace(claim)) && !new PodObject(pod).hasEnded())
        .anyMatch(pod -> new PodObject(pod).claims().contains(Json.name(claim)));
  }

  private Optional<ObjectNode> volumeOf(ObjectNode claim) {
    return view.volumes().stream()
        .filter(v -> Json.text(v, "spec", "claimRef", "uid").equals(Json.uid(claim)))
        .findFirst();
  }

  /** A PVC gets the volume that is reserved for its name. */
  private void bindOrProvision(ObjectNode claim) {
    String wanted = Json.text(claim, "spec", "volumeName");
    Optional<ObjectNode> reserved =
        view.volumes().stream()
            .filter(it -> wanted.isEmpty() || wanted.equals(Json.name(it)))
            .filter(it -> isReservedFor(Json.at(it, "spec", "claimRef"), claim))
            .findFirst();
    if (reserved.isPresent()) {
      ObjectNode volume = reserved.get().deepCopy();
      Json.with(volume, "spec").set("claimRef", reference(claim));
      changes.add(new Change.Update(named(claim, volume)));
      changes.add(new Change.Update(volume));
    } else if (view.volumes().stream()
        .noneMatch(it -> Json.name(it).equals(wanted) && Json.has(it, "spec", "claimRef"))) {
      provision(claim);
    }
  }

  private static boolean isReservedFor(JsonNode reference, ObjectNode claim) {
    return Json.text(reference, "uid").isEmpty()
        && Meta.key(claim)
            .equals(Json.text(reference, "namespace") + "/" + Json.text(reference, "name"));
  }

  private void provision(ObjectNode claim) {
    Optional<String> name = className(claim);
    if (name.isEmpty()) {
      changes.add(
          say(
              claim,
              "FailedBinding",
              "no persistent volumes available for this claim and no storage class is set"));
      return;
    }
    Optional<ObjectNode> found =
        view.classes().stream().filter(c -> Json.name(c).equals(name.get())).findFirst();
    if (found.isEmpty()) {
      changes.add(
          say(
              claim,
              "ProvisioningFailed",
              "storageclass.storage.k8s.io \"%s\" not found".formatted(name.get())));
      return;
    }
    boolean late =
        Json.text(found.get(), "volumeBindingMode").equals("WaitForFirstConsumer") && !used(claim);
    if (late) {
      changes.add(
          new Change.Say(
              new Note(
                  claim,
                  "",
                  COMPONENT,
                  Note.Type.Normal,
                  "WaitForFirstConsumer",
                  "waiting for first consumer to be created before binding",
                  true)));
      return;
    }
    Path folder = folder(claim);
    changes.add(new Change.MakeFolder(folder, Json.text(found.get(), "provisioner")));
    changes.add(
        new Change.Create(
            newVolume(claim, found.get(), folder), List.of(succeeded(claim, found.get()))));
  }

  /**
   * The name of the PVC's StorageClass: from its field, from the old annotation, or the cluster's
   * default class.
   */
  private Optional<String> className(ObjectNode claim) {
    if (Json.has(claim, "spec", "storageClassName")) {
      return Fields.optional(claim, "spec", "storageClassName");
    }
    return Optional.of(Meta.annotation(claim, BETA_CLASS))
        .filter(name -> !name.isEmpty())
        .or(
            () ->
                view.classes().stream()
                    .filter(c -> Meta.annotation(c, DEFAULT_CLASS).equals("true"))
                    .map(Json::name)
                    .sorted()
                    .findFirst());
  }

  private Note succeeded(ObjectNode claim, ObjectNode storageClass) {
    String provisioner = Json.text(storageClass, "provisioner");
    boolean stored = provisioner.equals(FOLDERS) || provisioner.equals(view.stored());
    String name = provisioner.equals("kubernetes.io/glusterfs") ? "Gluster" : provisioner;
    String what = stored ? "" : ": a directory stands in for " + name;
    return Note.happened(
        claim,
        provisioner,
        Note.Type.Normal,
        "ProvisioningSucceeded",
        "Successfully provisioned volume " + volumeName(claim) + what);
  }

  /** The provisioner of the sandbox's own StorageClass. */
  static final String FOLDERS = "setkeeper.io/folder";

  private static String volumeName(ObjectNode claim) {
    return "pvc-" + Json.uid(claim);
  }

  /**
   * The directory for a new volume. It has the PVC's name, so that users can find it. If a retained
   * volume of an earlier claim has that directory, the name gets a suffix.
   */
  private Path folder(ObjectNode claim) {
    Path folder = view.root().resolve(Json.namespace(claim)).resolve(Json.name(claim));
    boolean taken = view.volumes().stream().anyMatch(v -> folderOf(v).equals(folder.toString()));
    return taken
        ? folder.resolveSibling(Json.name(claim) + "-" + Json.uid(claim).substring(0, 8))
        : folder;
  }

  private static String folderOf(ObjectNode volume) {
    return Json.text(volume, "spec", "hostPath", "path");
  }

  private static ObjectNode newVolume(ObjectNode claim, ObjectNode storageClass, Path folder) {
    ObjectNode volume = Meta.create("v1", "PersistentVolume", "", volumeName(claim));
    Json.with(volume, "metadata", "annotations")
        .put(PROVISIONED_BY, Json.text(storageClass, "provisioner"));
    ObjectNode spec = Json.with(volume, "spec");
    spec.set("accessModes", Json.at(claim, "spec", "accessModes").deepCopy());
    Json.with(spec, "capacity")
        .put("storage", Json.text(claim, "spec", "resources", "requests", "storage"));
    spec.set("claimRef", reference(claim));
    Json.with(spec, "hostPath").put("path", folder.toString()).put("type", "DirectoryOrCreate");
    spec.put(
        "persistentVolumeReclaimPolicy",
        Fields.optional(storageClass, "reclaimPolicy").orElse("Delete"));
    spec.put("storageClassName", Json.name(storageClass));
    spec.put("volumeMode", "Filesystem");
    return volume;
  }

  private static ObjectNode reference(ObjectNode claim) {
    return Json.object()
        .put("apiVersion", "v1")
        .put("kind", "PersistentVolumeClaim")
        .put("name", Json.name(claim))
        .put("namespace", Json.namespace(claim))
        .put("uid", Json.uid(claim));
  }

  private static ObjectNode named(ObjectNode claim, ObjectNode volume) {
    ObjectNode changed = withFinalizers(claim, true);
    Json.with(changed, "spec").put("volumeName", Json.name(volume));
    Json.with(changed, "metadata", "annotations").put("pv.kubernetes.io/bind-completed", "yes");
    return changed;
  }

  private static ObjectNode withFinalizers(ObjectNode claim, boolean inUse) {
    ObjectNode changed = claim.deepCopy();
    ArrayNode finalizers = Json.array();
    Meta.finalizers(claim).stream().filter(f -> !f.equals(IN_USE)).forEach(finalizers::add);
    if (inUse) {
      finalizers.add(IN_USE);
    }
    Json.with(changed, "metadata").set("finalizers", finalizers);
    return changed;
  }

  private static ObjectNode bound(ObjectNode claim, ObjectNode volume) {
    ObjectNode changed = claim.deepCopy();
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
    boolean claimed = view.claims().stream().anyMatch(c -> Json.uid(c).equals(uid));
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
    Path folder = Path.of(folderOf(volume)).normalize();
    if (folder.startsWith(root) && !folder.equals(root)) {
      changes.add(new Change.DeleteFolder(folder, Meta.annotation(volume, PROVISIONED_BY)));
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

  private static Change say(ObjectNode claim, String reason, String message) {
    return new Change.Say(Note.warning(claim, COMPONENT, reason, message));
  }
}
