package io.setkeeper.image;

import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The image of the backup process. It can copy itself into a volume, because the process runs in
 * containers with mongod's image. Besides Java it has restic.
 */
final class BackupImage {
  /** The file with java's arguments, up to the main class. */
  private static final String ARGUMENTS = Layout.HOME + "/backup";

  /** The command without its argument, such as {@code install}. */
  static final List<String> ENTRY_POINT = List.of(Layout.JAVA + "/bin/java", "@" + ARGUMENTS);

  private static final String MAIN = "io.setkeeper.backup.Main";

  private static final Pattern RELEASE = Pattern.compile("restic (\\d+)\\.(\\d{1,9})\\S*");

  /** The first minor release of restic that knows every identity in docs/backup/configure.md. */
  private static final int CURRENT = 18;

  private BackupImage() {}

  /**
   * Which restic the image has, and what an old one lacks.
   *
   * @param version the output of {@code restic version}
   */
  static String describe(Path restic, String version) {
    Matcher release = RELEASE.matcher(version);
    if (!release.find()) {
      return "an unknown version of restic, from " + restic;
    }
    boolean isOld = release.group(1).equals("0") && Integer.parseInt(release.group(2)) < CURRENT;
    String remedy =
        ". It can't use every cloud identity, such as EKS Pod Identity. For those, let the build"
            + " download restic, with -Dimage.restic=pinned (docs/deploy/images.md#restic)";
    return "%s, from %s%s".formatted(release.group(), restic, isOld ? remedy : "");
  }

  /** Creates the root file system. */
  static Root layOut(ImageOptions order, Path restic) throws IOException {
    Path root = order.root(Program.BACKUP);
    FileTree.delete(root);
    Path from = order.work().resolve("jars");
    List<String> jars = Jars.of(from, Program.BACKUP.jar(order.version()));
    Root.addProgram(order, jars, root);
    JavaRuntime.linkFor(
        order.machine(), jars.stream().map(from::resolve).toList(), Layout.in(root, Layout.JAVA));
    Directories.write(Layout.in(root, ARGUMENTS), arguments(order));
    Set<String> ofJava = MachineBase.libraries(order.machine(), root);
    Set<String> libraries = new TreeSet<>(BundledLibraries.add(order.machine(), ofJava, root));
    if (order.base().isEmpty()) {
      MachineBase.addSystemFiles(order.machine(), root);
    }
    libraries.addAll(add(order.machine(), restic, root));
    Directories.setAge(root, order.time());
    return new Root(Program.BACKUP, root, jars, libraries);
  }

  private static String arguments(ImageOptions order) throws IOException {
    return """
    %s%s
    -classpath %s/*
    %s
    """
        .formatted(
            Files.readString(order.flags().resolve(Program.BACKUP.label())),
            String.join("\n", Flags.IN_A_CONTAINER) + "\n" + BundledLibraries.FLAG,
            Layout.LIB,
            MAIN);
  }

  /**
   * Adds restic. Its own releases need no library. Those of distributions need a C library, which
   * may be newer than that of mongod's image. So it comes with restic, and its loader runs restic.
   *
   * @return the paths of what was copied
   */
  static Set<String> add(Machine machine, Path restic, Path root) throws IOException {
    Set<String> copied = new TreeSet<>(List.of(Layout.RESTIC + "/restic"));
    Directories.copy(restic, Layout.in(root, Layout.RESTIC + "/restic"));
    for (String library : libraries(machine, restic, root)) {
      String name = Path.of(library).getFileName().toString();
      String path = Layout.RESTIC + "/lib/" + (name.startsWith("ld-") ? Layout.LOADER : name);
      Directories.copy(machine.file(library), Layout.in(root, path));
      copied.add(path);
    }
    return copied;
  }

  private static Set<String> libraries(Machine machine, Path program, Path root)
      throws IOException {
    try {
      return machine.neededBy(program, root);
    } catch (Unbuildable e) {
      // ldd fails for a static program.
      if (machine instanceof OwnMachine) {
        return Set.of();
      }
      throw e;
    }
  }

  /**
   * The C library of a Java runtime, inside that runtime. The backup process runs in mongod's
   * image, whose C library may be too old for the JDK of a distribution.
   *
   * <p>The program {@code java} looks for libraries in its own {@code lib} first. A C library works
   * only with its own loader, so {@code java} is changed to name that.
   */
  static final class BundledLibraries {
    /** The JVM's helper for new processes would load the C library of mongod's image. */
    static final String FLAG = "-Djdk.lang.Process.launchMechanism=FORK";

    /** It is not longer than the usual path, whose place it takes. */
    static final String LOADER = Layout.JAVA + "/lib/ld";

    /**
     * Copies a machine's loader and libraries into the runtime of a root.
     *
     * @return their paths there
     */
    static Set<String> add(Machine machine, Set<String> libraries, Path root) throws IOException {
      Set<String> copied = new TreeSet<>();
      for (String library : libraries) {
        String name = Path.of(library).getFileName().toString();
        String path = name.startsWith("ld-") ? LOADER : Layout.JAVA + "/lib/" + name;
        Directories.copy(machine.file(library), Layout.in(root, path));
        copied.add(path);
      }
      ElfFile.setLoader(Layout.in(root, Layout.JAVA + "/bin/java"), LOADER);
      return copied;
    }
  }
}
