package io.setkeeper.operations.security.rotate;

import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A Secret that a set's pods use, as it was read. Each change names its {@code resourceVersion}, so
 * the API server refuses it if the Secret has changed since.
 */
public record ObservedSecret(Kube kube, Ref ref, ObjectNode object) {
  /**
   * Reads a Secret.
   *
   * @throws BlockedException if it does not exist
   */
  public static ObservedSecret read(Kube kube, String namespace, String name) {
    return find(kube, namespace, name)
        .orElseThrow(() -> new BlockedException(RotationReason.NO_SECRET.with(name)));
  }

  public static Optional<ObservedSecret> find(Kube kube, String namespace, String name) {
    Ref ref = Ref.to(Kind.SECRET, namespace, name);
    return kube.find(ref).map(it -> new ObservedSecret(kube, ref, it));
  }

  public String name() {
    return ref.name();
  }

  /** The text of an entry; empty if there is none. */
  public Optional<String> text(String key) {
    return Fields.optional(object, "data", key)
        .map(base64 -> new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8));
  }

  /**
   * The text of an entry that the pods need.
   *
   * @throws BlockedException if there is none
   */
  String required(String key) {
    return text(key)
        .orElseThrow(() -> new BlockedException(RotationReason.NO_ENTRY.with(name(), key)));
  }

  /** An annotation; empty if there is none of this name. */
  public Optional<String> annotation(String name) {
    return Fields.optional(object, "metadata", "annotations", name);
  }

  /** Writes one entry. */
  public void write(String key, String text) {
    write(Map.of(key, Optional.of(text)), AnnotationPatch.NONE);
  }

  /** Writes entries, and leaves the others as they are. An empty text removes an entry. */
  public void write(Map<String, Optional<String>> texts, AnnotationPatch annotations) {
    ObjectNode patch = annotations.against(object);
    ObjectNode data = patch.putObject("data");
    texts.forEach((key, text) -> data.put(key, text.map(ObservedSecret::base64).orElse(null)));
    kube.patch(ref, patch);
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The Secret's name only. */
  @Override
  public String toString() {
    return ref.toString();
  }
}
