package io.setkeeper.restore.common;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.RestartVolume;
import io.setkeeper.manifests.template.Container;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a user wants to have restored. Pure.
 *
 * @param readOnly whether it is only to be read
 * @param image the image of the restored mongods; empty for that of the original's
 * @param into the namespace, which may exist; empty for a new one that is named after the second
 * @param serviceAccount an account in that namespace for the pods; empty for the original's
 * @param replicas empty for as many as the original has
 * @param storage the size of each member's volume; empty for that of the original's
 * @param anyway see {@link io.setkeeper.repository.BackupSettings#ANYWAY}
 * @param ttl whether TTL indexes delete documents; empty for only in the original's namespace
 * @param keepsStorageKeys whether the user agrees that the backups keep the command's storage keys
 */
@RecordBuilder
public record RestoreRequest(
    RestoreTarget to,
    boolean readOnly,
    Optional<String> image,
    Optional<String> into,
    Optional<String> serviceAccount,
    Optional<Integer> replicas,
    Optional<Quantity> storage,
    boolean anyway,
    BackupMode backups,
    Optional<Boolean> ttl,
    boolean keepsStorageKeys)
    implements RestoreRequestBuilder.With {
  private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss");

  /** The members of a restored set whose original is scaled to 0. */
  private static final int USUAL_MEMBERS = 3;

  /** Whether the restored set makes backups. */
  public enum BackupMode {
    /** To the original's repository, unless a set of the same name and namespace writes to it. */
    ON,
    /** To a {@link SeparateRepository}. */
    SEPARATE,
    OFF
  }

  /** A request with the defaults of {@code restore}. */
  public RestoreRequest(
      RestoreTarget to,
      boolean readOnly,
      Optional<String> image,
      Optional<String> into,
      Optional<String> serviceAccount,
      Optional<Integer> replicas,
      Optional<Quantity> storage,
      boolean anyway) {
    this(
        to,
        readOnly,
        image,
        into,
        serviceAccount,
        replicas,
        storage,
        anyway,
        BackupMode.ON,
        Optional.empty(),
        false);
  }

  /** Whether the restored set keeps its maintenance, and the CA's key for renewals. */
  public boolean isPermanent(String originalNamespace) {
    return !readOnly && (backups != BackupMode.OFF || into.equals(Optional.of(originalNamespace)));
  }

  public boolean wantsBackups() {
    return !readOnly && backups != BackupMode.OFF;
  }

  /**
   * Whether TTL indexes must delete nothing. They would delete what has expired since the target
   * time, within a minute. That is right only for a set that takes the original's place.
   */
  public boolean pausesTtl(String originalNamespace) {
    return !readOnly && !ttl.orElse(into.equals(Optional.of(originalNamespace)));
  }

  /** The namespace of the restored set. A second can be restored while somebody reads it. */
  public String namespace(String name, RestorePoint point, ZoneId zone) {
    String time =
        point
            .asked()
            .map(it -> "latest-" + NAME.format(it.atZone(zone)))
            .orElseGet(() -> NAME.format(point.second().atZone(zone)));
    String entry = point.limit().isEndOfSecond() ? "" : "-" + (point.limit().increment() + 1);
    return into.orElse(name + (readOnly ? "-at-" : "-") + time + entry);
  }

  /** The same for the requested target, where {@code latest} means this time. */
  public String namespace(String name, Instant time, ZoneId zone) {
    return namespace(name, RestorePoint.of(to, time), zone);
  }

  /** The request for each part of a cluster. */
  public RestoreRequest forParts(String namespace, String usualImage) {
    return withImage(Optional.of(image.orElse(usualImage))).withInto(Optional.of(namespace));
  }

  /** The number of members of the restored set. */
  public int members(JsonNode original) {
    int before = new StatefulSetObject(original).replicas();
    return readOnly ? 1 : replicas.orElse(before == 0 ? USUAL_MEMBERS : before);
  }

  /** Changes a restored StatefulSet as requested. */
  public void applyTo(ObjectNode statefulSet) {
    PodEditor editor = PodEditor.of(statefulSet);
    ObjectNode mongod = editor.pod().server().orElseThrow().container().tree().asObject();
    String old = Json.text(mongod, "image");
    List<JsonNode> sidecars = editor.pod().sidecars().stream().map(Container::tree).toList();
    editor.pod().allContainers().stream()
        .filter(it -> it.image().equals(old))
        .forEach(it -> it.tree().asObject().put("image", image.orElse(old)));
    for (PodEditor.NamedList list : List.of(editor.initContainers(), editor.containers())) {
      // A sidecar would try to give a read-only set a primary.
      list.set(list.items().stream().filter(it -> !(readOnly && sidecars.contains(it))).toList());
    }
    if (readOnly) {
      Json.with(statefulSet, "spec").put("replicas", 1);
      // These may ask the sidecar.
      mongod.remove(List.of("lifecycle", "startupProbe", "readinessProbe", "livenessProbe"));
      RestartVolume.removeFrom(editor);
    }
  }
}
