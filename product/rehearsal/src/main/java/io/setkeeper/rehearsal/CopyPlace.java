package io.setkeeper.rehearsal;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The namespace of a copy, and the deployment of which it is a copy. Pure.
 *
 * @param source {@code statefulset/shop} or {@code cluster/shop}
 */
record CopyPlace(String namespace, String sourceNamespace, String source) {
  private static final String SUFFIX = "-rehearsal";
  private static final int LONGEST_NAME = 63;

  /** The namespace for a copy, if the user names none. */
  static String usualNamespace(String namespace, String name) {
    String start = name.equals(namespace) ? name : namespace + "-" + name.replace('.', '-');
    return start.substring(0, Math.min(start.length(), LONGEST_NAME - SUFFIX.length())) + SUFFIX;
  }

  /** The name of the StatefulSet or the sharded cluster, which the copy has too. */
  String name() {
    return source.substring(source.indexOf('/') + 1);
  }

  /** The value of {@link Labels#REHEARSAL}. A label has no room for both names. */
  String id() {
    return UUID.nameUUIDFromBytes((sourceNamespace + "/" + source).getBytes(StandardCharsets.UTF_8))
        .toString()
        .substring(0, 13);
  }

  /** Labels an object as a part of the copy. */
  ObjectNode mark(ObjectNode object) {
    Json.with(object, "metadata", "labels").put(Labels.REHEARSAL, id());
    return object;
  }

  /** Whether a rehearsal of this deployment has created an object. */
  boolean owns(JsonNode object) {
    return id().equals(Meta.labels(object).get(Labels.REHEARSAL));
  }

  Ref ref(Kind kind, String name) {
    return Ref.to(kind, namespace, name);
  }

  Ref namespaceRef() {
    return ref(Kind.NAMESPACE, namespace);
  }

  /** The ConfigMap with the {@link RehearsalState}. */
  Ref stateRef() {
    return ref(Kind.CONFIG_MAP, name() + SUFFIX);
  }

  /** The command that removes the copy. */
  String abortCommand(RuntimeTarget runtime) {
    return "setkeeper rehearse %s --abort --into %s%s"
        .formatted(source, namespace, runtime.options(sourceNamespace));
  }
}
