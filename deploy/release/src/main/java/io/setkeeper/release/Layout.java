package io.setkeeper.release;

import io.setkeeper.image.Commands;
import io.setkeeper.image.Directories;
import io.setkeeper.image.ForeignJdk;
import io.setkeeper.image.JavaRuntime;
import io.setkeeper.image.Unbuildable;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The unpacked release, in a directory. */
record Layout(ReleaseOptions order, Path root) {
  /** The directory in the working directory. {@code .build/build.sh} knows it too. */
  static final String DIRECTORY = "setkeeper";

  static final String CHART = "deploy/chart";

  private static final List<String> PROGRAM = List.of("lib", "jvm", "examples", "version");
  static final List<String> FROM_CHECKOUT =
      List.of(
          "LICENSE",
          "deploy/admission-policy.yaml",
          CHART,
          "deploy/components",
          "deploy/glusterfs",
          "deploy/manifests",
          "deploy/mongodb-8.0",
          "deploy/overlays");

  /** Lays out the release without a Java runtime. */
  static Layout of(ReleaseOptions order) throws IOException {
    Layout layout = new Layout(order, order.work().resolve(DIRECTORY));
    layout.program();
    return layout;
  }

  private void program() throws IOException {
    FileTree.delete(root);
    Path dist = order.checkout().resolve("cli/target/dist");
    for (String part : PROGRAM) {
      copy(dist, part);
    }
    for (String part : FROM_CHECKOUT) {
      copy(order.checkout(), part);
    }
    if (order.registry().isPresent()) {
      new ImageNames(order.registry().get(), order.version()).writeTo(root);
    }
    Path command = root.resolve("bin/setkeeper");
    Directories.copy(order.checkout().resolve("setkeeper"), command);
    Files.createSymbolicLink(command.resolveSibling("kubectl-setkeeper"), Path.of("setkeeper"));
    Directories.setAge(root, order.time());
    Directories.write(root.resolve("completion/setkeeper.bash"), completion("bash"));
    Directories.write(root.resolve("completion/_setkeeper"), completion("zsh"));
    Directories.setAge(root, order.time());
  }

  private void copy(Path from, String part) throws IOException {
    for (Path path : Directories.everything(from.resolve(part))) {
      if (Files.isRegularFile(path)) {
        Directories.copy(path, root.resolve(from.relativize(path).toString()));
      }
    }
  }

  private String completion(String shell) {
    return run(Path.of(System.getProperty("java.home")), "completion", shell) + "\n";
  }

  /** Replaces the runtime with one for another platform. Class caches can only be made there. */
  void useForeignRuntime(ForeignJdk jdk, Set<String> modules) throws IOException {
    Path java = root.resolve("java");
    FileTree.delete(java);
    JavaRuntime.linkForeign(jdk, modules, java);
  }

  /** Replaces the runtime with this machine's, and adds class caches that only it can use. */
  void useOwnRuntime(Set<String> modules) throws IOException {
    Path java = root.resolve("java");
    FileTree.delete(java);
    JavaRuntime.linkOwn(modules, java);
    Directories.setAge(java, order.time());
    if (order.aot()) {
      train(java);
    }
  }

  private void train(Path java) throws IOException {
    String said = run(java, "train", "--built-at=" + order.time(), "--aot=yes");
    if (!Files.exists(root.resolve("aot"))) {
      throw new Unbuildable(
          "The class caches can't be made. Try again, or omit them with -Drelease.aot=no: " + said);
    }
    for (String left : List.of("built", "training.log", "training")) {
      FileTree.delete(root.resolve(left));
    }
    Directories.setAge(root, order.time());
  }

  /** The JDK modules that the jars need. */
  Set<String> modules() throws IOException {
    try (Stream<Path> jars = Files.list(root.resolve("lib"))) {
      return JavaRuntime.NeededModules.of(jars.sorted().toList());
    }
  }

  private String run(Path java, String... arguments) {
    String jar = "lib/setkeeper-cli-%s.jar".formatted(order.version());
    return Commands.run(
        Stream.concat(
                Stream.of(
                    java.resolve("bin/java").toString(),
                    "@" + root.resolve("jvm/cli"),
                    "-jar",
                    root.resolve(jar).toString()),
                Stream.of(arguments))
            .toList());
  }
}
