package io.setkeeper.manifests.desired;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.text.Yaml;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * An object that a set should have.
 *
 * @param head its kind and metadata
 * @param body its other fields in YAML, with the comments for a new file
 * @param title its name in a report
 * @param detail what the full report adds to that
 * @param isCovered whether an object of the user's does its job, under any name
 * @param reservedFor what needs its name; then an existing object must have its label
 * @param owned the fields that an existing object gets; all others are the user's
 */
@RecordBuilder
public record DesiredObject(
    ObjectNode head,
    Supplier<String> body,
    String why,
    String title,
    String detail,
    boolean isCovered,
    Optional<String> reservedFor,
    List<OwnedFields> owned)
    implements Desired, DesiredObjectBuilder.With {

  /** An object that is created if it is missing, and never changed. */
  static DesiredObject of(ObjectNode head, Supplier<String> body, String why) {
    String title = Meta.kind(head) + " " + Json.name(head);
    return new DesiredObject(head, body, why, title, "", false, Optional.empty(), List.of());
  }

  /** The kind and metadata of an object in the set's namespace. */
  static ObjectNode head(String apiVersion, String kind, String name, DeclaredSet set) {
    return Meta.create(apiVersion, kind, set.item().namespace(), name);
  }

  /** The same object with the label that names its owner. */
  DesiredObject labelled(String label, String owner) {
    ObjectNode labelled = head.deepCopy();
    Json.with(labelled, "metadata", "labels").put(label, owner);
    return withHead(labelled);
  }

  public String kind() {
    return Meta.kind(head);
  }

  public String name() {
    return Json.name(head);
  }

  /** Its text in a new file. */
  public String yaml() {
    return Yaml.block(head) + "\n" + body.get();
  }

  /** Its content, as a new tree. */
  public ObjectNode tree() {
    return Yaml.parse(yaml()).asObject();
  }
}
