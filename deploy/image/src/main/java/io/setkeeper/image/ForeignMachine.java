package io.setkeeper.image;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a Linux other than this machine, in a directory. The build runs none of them: jlink
 * links the runtime from the JDK's jmods, and the headers of programs name their libraries.
 */
record ForeignMachine(Path directory, String architecture, String javaVendor, String javaVersion)
    implements Machine {
  private static final String JDK = "opt/jdk";

  /**
   * Reads a directory.
   *
   * @throws Unbuildable it has no JDK with jmods
   */
  static ForeignMachine in(Path directory) throws IOException {
    ForeignJdk jdk = ForeignJdk.in(directory.resolve(JDK));
    return new ForeignMachine(directory, jdk.architecture(), jdk.vendor(), jdk.version());
  }

  /** Packages may have {@code /lib} only as {@code /usr/lib}. An absolute link stays inside. */
  @Override
  public Path file(String path) {
    Path direct = Layout.in(directory, path);
    Path file =
        Files.exists(direct, LinkOption.NOFOLLOW_LINKS)
            ? direct
            : Layout.in(directory, "/usr" + path);
    try {
      Path target = Files.isSymbolicLink(file) ? Files.readSymbolicLink(file) : Path.of("");
      return target.isAbsolute() ? Layout.in(directory, target.toString()) : file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Set<String> neededBy(Path program, Path root) throws IOException {
    ElfFile first = ElfFile.read(program);
    if (!first.architecture().equals(architecture)) {
      throw new Unbuildable(
          "%s is for %s, and the JDK in %s is for %s: replace one of them"
              .formatted(program, first.architecture(), directory, architecture));
    }
    Set<String> paths = new TreeSet<>();
    first.loader().ifPresent(paths::add);
    Set<String> known = ofRuntime(program, root);
    Deque<String> open = new ArrayDeque<>(first.libraries());
    while (!open.isEmpty()) {
      String name = open.remove();
      // The C library names the loader, too. That is loaded already.
      if (known.add(name) && !name.startsWith("ld-linux")) {
        String path = find(name, program);
        paths.add(path);
        open.addAll(ElfFile.read(file(path)).libraries());
      }
    }
    return paths;
  }

  /**
   * The names of the files that the Java runtime has for its own programs. Others don't see them.
   */
  private static Set<String> ofRuntime(Path program, Path root) throws IOException {
    Path java = Layout.in(root, Layout.JAVA);
    return (program.startsWith(java) ? Directories.everything(java) : List.<Path>of())
        .stream()
            .map(file -> file.getFileName().toString())
            .collect(Collectors.toCollection(TreeSet::new));
  }

  private String find(String library, Path program) {
    String triplet = architecture.equals("arm64") ? "aarch64-linux-gnu" : "x86_64-linux-gnu";
    return Stream.of("/lib/" + triplet, "/lib64", "/lib")
        .map(place -> place + "/" + library)
        .filter(path -> Files.exists(file(path)))
        .findFirst()
        .orElseThrow(() ->
            new Unbuildable(
                "%s needs %s, and %s lacks it: put it into lib/%s there"
                    .formatted(program.getFileName(), library, directory, triplet)));
  }

  @Override
  public List<String> linkOptions() {
    return ForeignJdk.linkOptions(directory.resolve(JDK));
  }

  @Override
  public Optional<Path> restic() {
    return Optional.of(file("/usr/bin/restic")).filter(Files::exists);
  }
}
