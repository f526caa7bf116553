package io.setkeeper.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The replacement for a base image: a machine's C library and loader, and the few files that the C
 * library reads. The same machine always gives the same files.
 */
final class MachineBase {
  /** The absolute paths in the output of ldd. */
  private static final Pattern PATH = Pattern.compile("(?:^|=>|\\s)\\s*(/\\S+) \\(0x");

  /**
   * The libraries that the C library loads by name: to cancel a thread and, before glibc 2.34, to
   * resolve names. No program lists them as dependencies.
   */
  private static final List<String> LOADED_BY_NAME =
      List.of("libgcc_s.so.1", "libnss_files.so.2", "libnss_dns.so.2", "libresolv.so.2");

  private static final String COPYRIGHT = "/usr/share/doc/libc6/copyright";

  private MachineBase() {}

  /**
   * Copies the files into the root.
   *
   * @return the paths of the libraries
   */
  static Set<String> layOut(Machine machine, Path root) throws IOException {
    Set<String> libraries = libraries(machine, root);
    for (String library : libraries) {
      Directories.copy(machine.file(library), Layout.in(root, library));
    }
    addSystemFiles(machine, root);
    return libraries;
  }

  /** Adds everything but the libraries: their licence, the files in /etc, and the mount points. */
  static void addSystemFiles(Machine machine, Path root) throws IOException {
    if (Files.exists(machine.file(COPYRIGHT))) {
      Directories.copy(machine.file(COPYRIGHT), Layout.in(root, COPYRIGHT));
    }
    Path etc = root.resolve("etc");
    Directories.write(
        etc.resolve("passwd"),
        """
        root:x:0:0:root:/:/sbin/nologin
        nonroot:x:65532:65532:nonroot:/:/sbin/nologin
        """);
    Directories.write(etc.resolve("group"), "root:x:0:\nnonroot:x:65532:\n");
    Directories.write(etc.resolve("nsswitch.conf"), "hosts: files dns\n");
    for (String directory : List.of("dev", "proc", "sys", "tmp")) {
      Files.createDirectories(root.resolve(directory));
    }
  }

  /** Returns a machine's libraries that the programs in a root need. */
  static Set<String> libraries(Machine machine, Path root) throws IOException {
    Set<String> libraries = new TreeSet<>();
    for (Path file : Directories.everything(root)) {
      if (Files.isRegularFile(file) && isElf(file)) {
        libraries.addAll(machine.neededBy(file, root));
      }
    }
    libraries.stream()
        .filter(path -> path.endsWith("/libc.so.6"))
        .flatMap(path -> LOADED_BY_NAME.stream().map(Path.of(path)::resolveSibling))
        .map(Path::toString)
        .filter(path -> Files.exists(machine.file(path)))
        .toList()
        .forEach(libraries::add);
    return libraries;
  }

  /** Returns the machine's libraries that ldd names, except those that are already in the root. */
  static Set<String> needed(String ldd, Path root) {
    return ldd.lines()
        .flatMap(line -> PATH.matcher(line).results())
        .map(result -> result.group(1))
        .filter(path -> !Path.of(path).startsWith(root))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns whether a file is a program or a library for Linux. */
  static boolean isElf(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      return Arrays.equals(in.readNBytes(4), new byte[] {0x7f, 'E', 'L', 'F'});
    }
  }

  /** Returns the libraries that ldd lists for a program, except for those below the root. */
  static Set<String> neededBy(Path program, Path root) {
    return needed(Commands.run(List.of("ldd", program.toString())), root);
  }
}
