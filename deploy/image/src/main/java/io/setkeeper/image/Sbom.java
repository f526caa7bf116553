package io.setkeeper.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The list of an image's contents in the CycloneDX format. It has the jars of the image, from the
 * build's own list, and what no build tool knows: the Java runtime and the libraries of this
 * machine.
 */
final class Sbom {
  private static final JsonMapper JSON = new JsonMapper();

  private Sbom() {}

  /** Writes the list into the image's root. */
  static void write(ImageOptions order, Root root) throws IOException {
    ObjectNode bom = read(order);
    Set<String> missing = new TreeSet<>(root.jars());
    Set<String> refs = new TreeSet<>();
    ArrayNode components = JSON.createArrayNode();
    for (JsonNode component : bom.path("components")) {
      if (root.jars().contains(jar(component))) {
        components.add(component);
        missing.remove(jar(component));
        refs.add(component.path("bom-ref").asString(""));
      }
    }
    if (!missing.isEmpty()) {
      throw new Unbuildable(
          "%s lacks %s: it is from an earlier build. Build without mvn's -o"
              .formatted(order.work().resolve("bom.json"), missing));
    }
    components.add(runtime(order.machine()));
    root.libraries().forEach(path -> components.addObject().put("type", "file").put("name", path));
    bom.set("components", components);
    bom.set("dependencies", dependencies(bom.path("dependencies"), refs));
    subject(order, root, bom);
    Path file = Layout.in(root.directory(), Layout.SBOM);
    Files.write(file, JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(bom));
  }

  /** Reads the build's own list, which has the jars of all images. */
  static ObjectNode read(ImageOptions order) {
    Path file = order.work().resolve("bom.json");
    if (!Files.exists(file)) {
      throw new Unbuildable(
          "%s is not there: the plugin that makes it does nothing offline. Build without mvn's -o"
              .formatted(file));
    }
    return (ObjectNode) JSON.readTree(file.toFile());
  }

  /** The file name of a jar in the list. */
  static String jar(JsonNode component) {
    return "%s-%s.jar"
        .formatted(component.path("name").asString(""), component.path("version").asString(""));
  }

  private static void subject(ImageOptions order, Root root, ObjectNode bom) {
    ObjectNode subject = JSON.createObjectNode();
    subject.put("type", "container");
    subject.put("name", order.prefix() + "/" + root.program().label());
    subject.put("version", order.version());
    subject.put("description", root.program().description());
    order
        .base()
        .ifPresent(base ->
            subject.putArray("properties").addObject().put("name", "base").put("value", base));
    ((ObjectNode) bom.path("metadata")).set("component", subject);
  }

  private static ObjectNode runtime(Machine machine) {
    ObjectNode runtime = JSON.createObjectNode();
    runtime.put("type", "platform");
    runtime.put("name", "Java runtime: " + machine.javaVendor());
    runtime.put("version", machine.javaVersion());
    return runtime;
  }

  private static ArrayNode dependencies(JsonNode all, Set<String> refs) {
    ArrayNode kept = JSON.createArrayNode();
    for (JsonNode dependency : all) {
      if (refs.contains(dependency.path("ref").asString(""))) {
        ObjectNode copy = kept.addObject().put("ref", dependency.path("ref").asString(""));
        ArrayNode on = copy.putArray("dependsOn");
        for (JsonNode ref : dependency.path("dependsOn")) {
          if (refs.contains(ref.asString(""))) {
            on.add(ref);
          }
        }
      }
    }
    return kept;
  }
}
