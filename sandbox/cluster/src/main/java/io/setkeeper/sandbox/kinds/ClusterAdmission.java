package io.setkeeper.sandbox.kinds;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.sandbox.store.Admission;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.ResourceType;
import io.setkeeper.sandbox.store.StatusException;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The admission checks and allocators of a real API server. The namespace must exist and must not
 * be terminating. Services get an address, and PVCs get the default StorageClass.
 *
 * @param serviceAddresses the first three numbers of the services' addresses, such as {@code
 *     127.3.4}
 */
public record ClusterAdmission(String serviceAddresses) implements Admission {
  private static final int FIRST = 200;
  private static final int LAST = 254;
  private static final String DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";
  private static final String CLASS = "volume.beta.kubernetes.io/storage-class";

  @Override
  public void admit(ObjectStore store, ResourceType type, ObjectNode object) {
    if (type.namespaced()) {
      namespace(store, type, object);
    }
    if (type.equals(Kinds.SERVICE)) {
      address(store, object);
    }
    if (type.equals(Kinds.PERSISTENT_VOLUME_CLAIM)) {
      storageClass(store, object);
    }
  }

  /** Lets a PVC grow only if its StorageClass allows that. */
  @Override
  public void admitUpdate(ObjectStore store, ResourceType type, ObjectNode now, ObjectNode before) {
    boolean grows =
        type.equals(Kinds.PERSISTENT_VOLUME_CLAIM)
            && StorageRules.requested(now).compareTo(StorageRules.requested(before)) > 0;
    boolean mayGrow =
        PvcStorageClasses.of(now)
            .flatMap(name -> store.find(Kinds.STORAGE_CLASS, "", name))
            .filter(found -> Fields.flag(found, "allowVolumeExpansion"))
            .isPresent();
    if (grows && !mayGrow) {
      throw StatusException.forbidden(
          type,
          Json.name(now),
          "only dynamically provisioned pvc can be resized and the storageclass that provisions"
              + " the pvc must support resize");
    }
  }

  private static void namespace(ObjectStore store, ResourceType type, ObjectNode object) {
    String name = Json.namespace(object);
    ObjectNode namespace =
        store
            .find(Kinds.NAMESPACE, "", name)
            .orElseThrow(() -> StatusException.notFound(Kinds.NAMESPACE, name));
    if (Json.terminating(namespace)) {
      throw StatusException.forbidden(
          type,
          Json.name(object),
          "unable to create new content in namespace " + name + " because it is being terminated");
    }
  }

  private void address(ObjectStore store, ObjectNode service) {
    ObjectNode spec = Json.with(service, "spec");
    boolean wantsOne = !Json.text(spec, "type").equals("ExternalName");
    if (!wantsOne || !Json.text(spec, "clusterIP").isEmpty()) {
      if (wantsOne) {
        Json.list(spec, "clusterIPs").removeAll().add(Json.text(spec, "clusterIP"));
      }
      return;
    }
    Set<String> taken =
        store.all(Kinds.SERVICE, "").stream()
            .map(other -> Json.text(other, "spec", "clusterIP"))
            .collect(Collectors.toSet());
    String free =
        IntStream.rangeClosed(FIRST, LAST)
            .mapToObj(last -> serviceAddresses + "." + last)
            .filter(address -> !taken.contains(address))
            .findFirst()
            .orElseThrow(() ->
                StatusException.forbidden(
                    Kinds.SERVICE,
                    Json.name(service),
                    "all %d addresses for services are in use".formatted(LAST - FIRST + 1)));
    spec.put("clusterIP", free);
    Json.list(spec, "clusterIPs").removeAll().add(free);
  }

  private static void storageClass(ObjectStore store, ObjectNode pvc) {
    boolean named =
        Json.has(pvc, "spec", "storageClassName")
            || Json.has(pvc, "metadata", "annotations", CLASS);
    Stream<ObjectNode> classes = store.all(Kinds.STORAGE_CLASS, "").stream();
    if (!named) {
      classes
          .filter(c -> Json.text(c, "metadata", "annotations", DEFAULT_CLASS).equals("true"))
          .findFirst()
          .ifPresent(c -> Json.with(pvc, "spec").put("storageClassName", Json.name(c)));
    }
  }
}
