package io.setkeeper.manifests.live;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.text.Edit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/**
 * The search for fields that only the API server and its controllers write. Who reads an object
 * with {@code kubectl get -o yaml} gets them too. Used once.
 *
 * <p>With an old {@code resourceVersion} or {@code uid}, {@code kubectl apply} fails. Server-side
 * apply refuses {@code managedFields}. In another cluster, a Service's address may be taken, and an
 * object whose owner does not exist is deleted again.
 */
public final class ServerFields {
  /** The annotation in which kubectl keeps the manifest that it has applied. */
  public static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private static final List<String> METADATA =
      List.of(
          "managedFields",
          "resourceVersion",
          "uid",
          "generation",
          "selfLink",
          "creationTimestamp",
          "deletionTimestamp",
          "deletionGracePeriodSeconds",
          "ownerReferences");
  private static final List<String> ANNOTATIONS =
      List.of(
          LAST_APPLIED,
          "deployment.kubernetes.io/revision",
          "pv.kubernetes.io/bind-completed",
          WellKnownKeys.BOUND_BY_CONTROLLER);

  private final List<Edit.Remove> removals = new ArrayList<>();
  private JsonNode object;

  private ServerFields(JsonNode object) {
    this.object = object;
  }

  /** The edits that remove them from an object; none if it was not read from a cluster. */
  public static List<Edit.Remove> removals(JsonNode object) {
    JsonNode metadata = object.path("metadata");
    if (METADATA.stream().noneMatch(metadata::has)
        && !metadata.path("annotations").has(LAST_APPLIED)) {
      return List.of();
    }
    ServerFields fields = new ServerFields(object);
    fields.remove();
    return fields.removals;
  }

  /** An object without them. */
  public static JsonNode without(JsonNode object) {
    JsonNode clean = object;
    for (Edit.Remove removal : removals(object)) {
      clean = removal.applied(clean);
    }
    return clean;
  }

  private void remove() {
    boolean chosen = hasChosenAddress();
    METADATA.forEach(field -> remove("metadata", field));
    ANNOTATIONS.forEach(name -> remove("metadata", "annotations", name));
    Fields.strings(object, "metadata", "annotations").keySet().stream()
        .filter(name -> name.startsWith(MaintenanceAnnotations.STATUS))
        .forEach(name -> remove("metadata", "annotations", name));
    remove("status");
    remove(PodPaths.TEMPLATE.append(pointer("metadata", "creationTimestamp")));
    for (int i = 0; i < Json.at(object, "spec", "volumeClaimTemplates").size(); i++) {
      JsonPointer pvc = pointer("spec", "volumeClaimTemplates").appendIndex(i);
      remove(pvc.appendProperty("status"));
      remove(pvc.append(pointer("metadata", "creationTimestamp")));
    }
    if (Json.text(object, "kind").equals("Service")
        && !Json.text(object, "spec", "clusterIP").equals("None")
        && !chosen) {
      remove("spec", "clusterIP");
      remove("spec", "clusterIPs");
    }
  }

  /** Whether the user has given a Service its address: then it was applied with it. */
  private boolean hasChosenAddress() {
    String applied = Json.text(object, "metadata", "annotations", LAST_APPLIED);
    try {
      return !applied.isEmpty() && Json.has(Json.MAPPER.readTree(applied), "spec", "clusterIP");
    } catch (JacksonException e) {
      return false;
    }
  }

  private void remove(String... path) {
    remove(pointer(path));
  }

  /** Removes a field, and the mapping around it if that would be empty. */
  private void remove(JsonPointer at) {
    if (object.at(at).isMissingNode()) {
      return;
    }
    JsonPointer mapping = at.head();
    Edit.Remove edit = new Edit.Remove(object.at(mapping).size() == 1 ? mapping : at);
    removals.add(edit);
    object = edit.applied(object);
  }

  private static JsonPointer pointer(String... path) {
    return Stream.of(path)
        .reduce(JsonPointer.empty(), JsonPointer::appendProperty, JsonPointer::append);
  }
}
