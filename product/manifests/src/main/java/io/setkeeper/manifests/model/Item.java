package io.setkeeper.manifests.model;

import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.text.ObjectText;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * An object in a file.
 *
 * @param file the file's name
 * @param fileIndex the index of the file
 * @param text the object's text in the file
 */
public record Item(String file, int fileIndex, ObjectText text) implements CheckCode.Declared {
  /**
   * Checks that this is a Kubernetes object, and that its kind is not mistyped.
   *
   * @param parsed the file that it is in
   */
  void check(ParsedFile parsed) {
    if (kind().isEmpty() && tree().path("services").isObject()) {
      throw unusable(
          parsed,
          "this is not a Kubernetes object, but a file of Docker Compose",
          "Name files with Kubernetes objects only. For a new replica set, start from the Helm chart"
              + " or from deploy/manifests (docs/deploy/kustomize.md), or migrate the running one with setkeeper create NAME --join mongodb://HOST:PORT");
    }
    for (String field : List.of("apiVersion", "kind")) {
      if (Json.text(tree(), field).isEmpty()) {
        throw unusable(
            parsed,
            "this is not a Kubernetes object: it has no " + field,
            "Name files with Kubernetes objects only");
      }
    }
    if (isCustom()) {
      return;
    }
    Kind.meant(kind())
        .ifPresent(kind -> {
          throw unusable(parsed, "there is no kind " + kind(), "Write kind: " + kind);
        });
    if (Kind.isWritten(kind())
        && name().isEmpty()
        && !Json.has(tree(), "metadata", "generateName")) {
      throw unusable(parsed, "this %s has no metadata.name".formatted(kind()), "Give it a name");
    }
  }

  private UnusableManifest unusable(ParsedFile parsed, String what, String remedy) {
    return new UnusableManifest("%s, line %d: %s".formatted(file, parsed.line(text), what), remedy);
  }

  /** Whether the object is of a kind that somebody has added to Kubernetes. */
  public boolean isCustom() {
    String group = apiVersion().contains("/") ? apiVersion().split("/", 2)[0] : "";
    return group.contains(".") && !group.endsWith(".k8s.io");
  }

  /** The object's content. */
  public JsonNode tree() {
    return text.tree();
  }

  /** The object's kind. */
  public String kind() {
    return text.kind();
  }

  /** The object's apiVersion. */
  public String apiVersion() {
    return Json.text(tree(), "apiVersion");
  }

  /** The object's name. */
  public String name() {
    return text.name();
  }

  /** The object's namespace; empty if it names none. */
  public String namespace() {
    return text.namespace();
  }

  /** Whether the object is of that kind, in any version. */
  public boolean is(String kind) {
    return kind().equals(kind);
  }

  @Override
  public String toString() {
    return kind() + " " + name();
  }
}
