package io.setkeeper.image;

import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * The image of the provisioner and of the CSI node driver for GlusterFS. Besides Java it has one
 * program: nsenter, by which the driver reaches the programs of its node.
 */
final class GlusterfsImage {
  /** The command without its argument, which names the part to run. */
  static final List<String> ENTRY_POINT =
      List.of(
          Layout.JAVA + "/bin/java",
          "@" + Layout.FLAGS,
          "-classpath",
          Layout.LIB + "/*",
          "io.setkeeper.glusterfs.Main");

  private static final String NSENTER = "/usr/bin/nsenter";

  private GlusterfsImage() {}

  /**
   * Creates the root file system.
   *
   * @throws Unbuildable this machine has no nsenter
   */
  static Root layOut(ImageOptions order) throws IOException {
    Path root = order.root(Program.GLUSTERFS);
    FileTree.delete(root);
    Path from = order.work().resolve("jars");
    // The list also has jars that only the compiler needs. They are not among those of the images.
    List<String> jars =
        Dependencies.of(Sbom.read(order), Program.GLUSTERFS.jar(order.version())).stream()
            .filter(jar -> Files.exists(from.resolve(jar)))
            .toList();
    Root.addProgram(order, jars, root);
    JavaRuntime.linkFor(
        order.machine(), jars.stream().map(from::resolve).toList(), Layout.in(root, Layout.JAVA));
    Directories.write(Layout.in(root, Layout.FLAGS), String.join("\n", flags()) + "\n");
    Set<String> libraries = new TreeSet<>(nsenter(order.machine(), root));
    if (order.base().isEmpty()) {
      libraries.addAll(MachineBase.layOut(order.machine(), root));
    }
    Directories.setAge(root, order.time());
    return new Root(Program.GLUSTERFS, root, jars, libraries);
  }

  static List<String> flags() throws IOException {
    try (InputStream text =
        Objects.requireNonNull(GlusterfsImage.class.getResourceAsStream("glusterfs.jvm"))) {
      return Flags.of(new String(text.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  /**
   * Copies nsenter and its libraries, except for the C library, which is that of the base.
   *
   * @return the paths of the libraries
   */
  static Set<String> nsenter(Machine machine, Path root) throws IOException {
    Path program = machine.file(NSENTER);
    if (!Files.isExecutable(program)) {
      throw new Unbuildable(
          "The image of the GlusterFS driver needs %s: install util-linux".formatted(program));
    }
    Directories.copy(program, Layout.in(root, NSENTER));
    Set<String> copied = new TreeSet<>();
    for (String library : machine.neededBy(program, root)) {
      if (!Path.of(library).getFileName().toString().matches("(libc|ld-linux.*)\\.so\\.\\d+")) {
        Directories.copy(machine.file(library), Layout.in(root, library));
        copied.add(library);
      }
    }
    return copied;
  }

  /** The jars that a jar needs, by the build's list of parts (CycloneDX). */
  static final class Dependencies {

    /**
     * Returns the file names of a jar and of all that it needs, beginning with its own.
     *
     * @throws Unbuildable the list lacks the jar
     */
    static List<String> of(JsonNode bom, String jar) {
      Map<String, String> names = new HashMap<>();
      bom.path("components")
          .forEach(part -> names.put(part.path("bom-ref").asString(""), Sbom.jar(part)));
      Map<String, JsonNode> needs = new HashMap<>();
      bom.path("dependencies")
          .forEach(part -> needs.put(part.path("ref").asString(""), part.path("dependsOn")));
      Map<String, String> found = new LinkedHashMap<>();
      Deque<String> open = new ArrayDeque<>();
      names.forEach((ref, name) -> {
        if (name.equals(jar)) {
          open.add(ref);
        }
      });
      while (!open.isEmpty()) {
        String ref = open.remove();
        String name = names.get(ref);
        if (name != null && found.putIfAbsent(ref, name) == null && needs.containsKey(ref)) {
          needs.get(ref).forEach(next -> open.add(next.asString("")));
        }
      }
      if (found.isEmpty()) {
        throw new Unbuildable("The build's SBOM lacks " + jar);
      }
      return List.copyOf(found.values());
    }
  }
}
